package dev.drover.model.fact;

/**
 * Lists what can decide between instances of a clone with equal scores, if not all of them get a
 * node or are promoted. If nothing does, the lower number comes first. Bundles use the criteria in
 * this order.
 */
public enum InstanceCriterion {
  /** An instance that is active on a node where it may not stay comes last. */
  ON_ALLOWED_NODE,
  /** The instance with the higher priority comes first. */
  HIGHER_PRIORITY,
  /** An instance that is active comes first. */
  ACTIVE,
  /** An instance on a node that can run resources comes first, one on a lost node last. */
  ON_USABLE_NODE,
  /** An instance that has failed, or is active on several nodes, comes last. */
  NOT_FAILED,
  /** The same as {@link #ON_ALLOWED_NODE}. */
  NOT_BANNED_FROM_CURRENT_NODE,
  /**
   * An instance that is active on several nodes comes last. {@link #NOT_FAILED} includes this
   * criterion.
   */
  ACTIVE_ON_FEWER_NODES,
  /** Has no effect, because the scores of colocated resources always count. */
  COLOCATION_SCORE
}
