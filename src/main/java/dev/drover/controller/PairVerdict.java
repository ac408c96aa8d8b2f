package dev.drover.controller;

/** What the remaining member of a pair does about the loss of the other one. */
public enum PairVerdict {
  FENCE_FIRST,
  /** It continues alone without fencing. */
  TAKE_OVER,
  /** After a request to shut down, the other member may have removed this one and continued. */
  WAIT_SHUTTING_DOWN,
  WAIT_STATE_IN_DOUBT,
  WAIT_NO_NETWORK,
  /** The other member's copies could not be stopped, although the members are not apart. */
  WAIT_PARTNER_ANSWERS,
  /** A member that still has power may continue alone as well. */
  WAIT_ONLY_ISOLATED,
  WAIT_NO_FENCING
}
