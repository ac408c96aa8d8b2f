package dev.drover.scheduler.resources;

import dev.drover.model.Role;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes the current roles, failures and management of one primitive, as the rules concluded
 * them.
 *
 * @param role the highest role on any node
 * @param activeNodes the ids of the nodes it is active on, the current node first
 * @param roles the role on each of these nodes
 * @param failed whether it failed on any of these nodes
 * @param blocked whether no action on it is allowed
 * @param startPending whether a start is in progress
 * @param stopIfFailed whether a failure requires a stop rather than a demotion
 */
public record PrimitiveState(
    Role role,
    List<String> activeNodes,
    Map<String, Role> roles,
    boolean managed,
    boolean maintenance,
    boolean failed,
    boolean blocked,
    boolean startPending,
    boolean stopIfFailed) {
  /** A managed primitive that runs on no node. */
  public static final PrimitiveState STOPPED =
      new PrimitiveState(
          Role.STOPPED, List.of(), Map.of(), true, false, false, false, false, false);

  /** Returns a copy that is not managed. */
  public PrimitiveState unmanaged() {
    return new PrimitiveState(
        role, activeNodes, roles, false, maintenance, failed, blocked, startPending, stopIfFailed);
  }

  public boolean isActive() {
    return !activeNodes.isEmpty();
  }

  public boolean isActiveOn(@Nullable String node) {
    return node != null && activeNodes.contains(node);
  }

  /** Returns the id of the node on which the primitive counts as running, or null. */
  public @Nullable String currentNode() {
    return activeNodes.isEmpty() ? null : activeNodes.get(0);
  }
}
