package dev.drover.daemon.metrics;

import dev.drover.model.Role;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * States whether a node can do its part in the cluster.
 *
 * @param leader the name of the leader; null if this node knows none
 * @param hasQuorum whether this node reaches a majority of the votes; null on a worker node, which
 *     does not count them
 * @param lastDecision when this node made its last decision as the leader; null if it made none
 * @param roles the role of each resource that can serve clients here
 */
public record NodeHealth(
    @Nullable String leader,
    @Nullable Boolean hasQuorum,
    @Nullable Instant lastDecision,
    Map<String, Role> roles) {
  /** Returns whether the node knows a leader, and does not lack quorum. */
  boolean isGood() {
    return leader != null && !Boolean.FALSE.equals(hasQuorum);
  }
}
