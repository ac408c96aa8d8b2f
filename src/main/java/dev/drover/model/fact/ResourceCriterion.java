package dev.drover.model.fact;

/**
 * Lists what can decide which of several resources with the same priority is placed first. If
 * nothing does, the configuration's order decides.
 */
public enum ResourceCriterion {
  /** The resource with the higher score for its current node comes first, inactive ones last. */
  SCORE_FOR_CURRENT_NODE,
  /**
   * The resource with the higher score for the best node comes first. If these scores are equal,
   * the scores for all nodes are compared in the order of the node names.
   */
  SCORE_FOR_BEST_NODES
}
