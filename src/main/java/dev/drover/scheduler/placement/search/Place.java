package dev.drover.scheduler.placement.search;

/**
 * A node and a role.
 *
 * @param node the index of the node; negative if the primitive does not run
 */
public record Place(int node, boolean isPromoted) {
  /** The place of a primitive that does not run. */
  public static final Place NONE = new Place(-1, false);

  public boolean isActive() {
    return node >= 0;
  }

  /** Returns whether a primitive gets from another place to this one without a stop or demotion. */
  boolean continues(Place earlier) {
    return !earlier.isActive() || (node == earlier.node && (isPromoted || !earlier.isPromoted));
  }

  Place unpromoted() {
    return isPromoted ? new Place(node, false) : this;
  }
}
