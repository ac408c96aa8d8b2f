package dev.drover.daemon.metrics;

import dev.drover.model.Role;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * States whether a node can do its part in the cluster.
 *
 * @param leader the name of the leader; null if this node knows none
 * @param hasQuorum whether this node reaches a majority of the votes; null on a worker node, which
 *     does not count them
 * @param lastDecision when this node made its last decision as the leader; null if it made none
 * @param roles the role of each resource that can serve clients here
 * @param keepsRoles whether the roles stay valid without a leader, because the other member of a
 *     pair only restarts its daemon
 */
public record NodeHealth(
    @Nullable String leader,
    @Nullable Boolean hasQuorum,
    @Nullable Instant lastDecision,
    Map<String, Role> roles,
    boolean keepsRoles) {
  /** Returns whether the node knows a leader, and does not lack quorum. */
  boolean isGood() {
    return leader != null && !Boolean.FALSE.equals(hasQuorum);
  }

  /** Returns the role in which a load balancer may use a resource here; empty if it must not. */
  public Optional<Role> servedRole(String resource) {
    return isGood() || keepsRoles ? Optional.ofNullable(roles.get(resource)) : Optional.empty();
  }
}
