package dev.drover.model.fact;

/** Lists why a resource, or the promoted role of a clone, has left a node. */
public enum MoveCause {
  /** The node stopped answering, or was fenced. */
  NODE_LOST,
  /**
   * The resource has failed, or one that it is grouped or colocated with, or a failure has put the
   * node into standby.
   */
  FAILURE,
  /** The node was put into standby. */
  STANDBY,
  /** The node was shut down. */
  SHUTDOWN,
  /**
   * An operator moved, banned or disabled the resource, or one that it runs with. This is also the
   * cause if the resource was found on another node although the cluster had not planned to move
   * it.
   */
  OPERATOR,
  /** Scores, constraints or capacity favoured another node. */
  PLACEMENT;

  /** Whether the node became unavailable or the resource failed. */
  boolean isFailover() {
    return this != OPERATOR && this != PLACEMENT;
  }
}
