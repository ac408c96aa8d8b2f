package dev.drover.model.signer;

/**
 * The clocks of a node, relative to the leader's wall clock. Times are in milliseconds.
 *
 * @param offsetMs how far the node's wall clock is ahead of the leader's
 * @param daemonId identifies the node's monotonic clock, which begins anew with each daemon
 * @param origin the leader's time at which that monotonic clock showed 0
 */
public record NodeClock(long offsetMs, String daemonId, long origin) {
  /** A smaller difference is noise, which must cause no entries in the replicated log. */
  static final long TOLERANCE_MS = 100;

  /** Whether another measurement shows nothing new. */
  public boolean matches(NodeClock other) {
    return daemonId.equals(other.daemonId)
        && Math.abs(offsetMs - other.offsetMs) <= TOLERANCE_MS
        && Math.abs(origin - other.origin) <= TOLERANCE_MS;
  }

  /** Converts this to a leader's clock that is further ahead. */
  NodeClock shiftedBy(long millis) {
    return new NodeClock(offsetMs - millis, daemonId, origin + millis);
  }
}
