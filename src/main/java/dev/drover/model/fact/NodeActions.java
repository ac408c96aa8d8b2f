package dev.drover.model.fact;

/** Divides the actions on a node in two. */
public enum NodeActions {
  /**
   * Stops, demotions, cancellations, deletions of histories, and live migrations to other nodes.
   */
  LEAVING,
  /** All actions that are not {@link #LEAVING}, such as probes, starts, promotions and monitors. */
  ARRIVING
}
