package dev.drover.model.fact;

/** Lists what can decide between nodes with equal scores. If nothing does, the name decides. */
public enum NodeCriterion {
  /**
   * The node on which the resource is active comes first if its score is positive. This does not
   * apply to instances of a globally unique clone.
   */
  CURRENT_NODE_IF_PREFERRED,
  /**
   * Two nodes are compared in each kind of capacity, such as memory. The node that has more left in
   * more of these kinds comes first.
   */
  MORE_FREE_CAPACITY,
  /** The node with fewer resources comes first. */
  FEWER_RESOURCES,
  /** The node on which the resource is active comes first. */
  CURRENT_NODE
}
