package dev.drover.daemon.execution;

/** The situation of a member that fences a node. */
public enum FencerPosition {
  /** It reaches another voter. */
  CONNECTED,

  /** It reaches no other voter, and so may have lost its network. */
  ALONE,

  /** It is alone, and its turn comes before that of a partner that yields. */
  ALONE_WITH_HEAD_START
}
