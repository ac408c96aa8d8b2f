package dev.drover.model;

/** What a running cluster knows about the daemon of a remote or guest node. */
public enum SessionState {
  /** The daemon of a remote node has never reported, so anything may run there. */
  UNSEEN,
  /** The node is down, or runs no daemon and no managed resource. */
  ABSENT,
  /** The daemon was stopped while the node was connected. */
  SHUT_DOWN,
  /** The daemon has reported, and the node's connection is stopped. */
  READY,
  /** The daemon has reported, and the node's connection is started. */
  CONNECTED,
  /** The daemon was lost while resources could run on the node, and the node is not fenced yet. */
  LOST;

  /** Whether the daemon takes operations, so that the node's connection can start. */
  public boolean isUp() {
    return this == READY || this == CONNECTED;
  }

  /** Whether resources may be active on the node, whatever its history shows. */
  public boolean isInUse() {
    return this == CONNECTED || this == LOST;
  }
}
