package dev.drover.model.fact;

/** Lists which resources must fit on a node together. */
public enum CapacityScope {
  /**
   * A node is chosen if it has capacity for the resource itself. Resources that must share that
   * node may find too little capacity there.
   */
  RESOURCE,
  /**
   * Nodes are preferred that also have capacity for all resources that must run with this one. If
   * there is no such node, the resource can still run on a node that has capacity for fewer of
   * them, or only for itself.
   */
  COLOCATED_RESOURCES
}
