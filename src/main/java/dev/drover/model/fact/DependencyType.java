package dev.drover.model.fact;

import dev.drover.model.FormerName;

/**
 * Says how two ordered actions depend on each other. An order has one or more of these types.
 *
 * <p>The comments call the actions "first" and "then". An action is required if it must be done,
 * and runnable if it can be done. The types follow the action relations of Pacemaker's scheduler,
 * with whose results Drover is compared.
 */
@FormerName("Bond")
public enum DependencyType {
  /** First comes before then if both are done. Nothing else follows. */
  ORDERED,
  /** The order only applies if first is not part of a live migration. */
  UNLESS_FIRST_MIGRATES,
  /** If then is required, first is required too. */
  THEN_REQUIRES_FIRST,
  /**
   * If first is required, then is required too. For a clone or bundle on which others depend, this
   * needs an instance for which the action is both required and runnable.
   */
  FIRST_REQUIRES_THEN,
  /** If then is required and its resource is to be promoted, first is required too. */
  PROMOTED_THEN_REQUIRES_FIRST,
  /**
   * First is runnable only if then is runnable and can migrate. If then is required, first is
   * required too.
   */
  UNMIGRATABLE_THEN_BLOCKS_FIRST,
  /** Then is runnable only if first is. */
  FIRST_MUST_RUN,
  /** If first is not runnable, then becomes a real action that cannot be part of a migration. */
  @FormerName("FIRST_ELSE_THEN")
  BLOCKED_FIRST_STARTS_THEN,
  /** If first is required, the counterpart of then on the same node is required too. */
  FIRST_REQUIRES_THEN_ON_SAME_NODE,
  /**
   * Like {@link #FIRST_MUST_RUN}, but without effect if first is not runnable and its resource is
   * active.
   */
  NESTED_REMOTE_PROBE,
  /**
   * First is a stop that is required if then is required or not runnable. If first is not runnable,
   * then is not runnable either.
   */
  INTERMEDIATE_STOP,
  /** The actions must not run at the same time. Either may come first. */
  SERIALIZE,
  /** The order only applies if both actions are on the same node. */
  SAME_NODE,
  /** If then is required, first is included in the transition even if no other action needs it. */
  @FormerName("THEN_GRAPHS_FIRST")
  THEN_INCLUDES_FIRST,
  /** If first is required and runnable, then is included in the transition. */
  @FormerName("FIRST_GRAPHS_THEN")
  FIRST_INCLUDES_THEN,
  /**
   * Then is runnable only if first is, or if the resource of then is already started or stopped as
   * the action wants.
   */
  @FormerName("ASYMMETRIC")
  FIRST_MUST_RUN_UNLESS_DONE,
  /**
   * The order only applies if both actions are on the same node, or first migrates to that node.
   */
  SAME_NODE_OR_TARGET,
  /** Then is runnable if enough instances of first are. */
  @FormerName("MIN_RUNNABLE")
  ANY_N_OF,
  /** The order only applies if first is required and on the same node as then. */
  REQUIRED_ON_SAME_NODE,
  /** The order applies even if first runs on a guest node that then creates. */
  GUEST_ALLOWED,
  /** If then is required, first is no longer required. */
  @FormerName("THEN_CANCELS_FIRST")
  REQUIRED_THEN_CANCELS_FIRST,
  /**
   * The order does not apply to probes of the first resource. They may come after then, when the
   * resource around the first one is active again.
   */
  NOT_FOR_PROBES,
  /** The order is dropped if it would create a cycle. */
  @FormerName("UNLESS_FIRST_WAITS_FOR_THEN")
  UNLESS_CYCLE,
  /** If first is required, then is runnable only if first is. */
  REQUIRED_FIRST_MUST_RUN,
  /**
   * If the order would create a cycle, the resource of then is stopped and started instead of being
   * migrated live.
   */
  @FormerName("NOT_LIVE_IN_LOOP")
  NO_MIGRATION_IN_CYCLE,
  /**
   * The order only applies if first is runnable, whatever its other types are. A clone is runnable
   * if any of its instances is. If two orders have the same actions, both need this type.
   */
  UNLESS_FIRST_BLOCKED
}
