package dev.drover.protocol;

/**
 * Both clocks of a daemon at one moment, in milliseconds.
 *
 * @param daemonId another one for each process, because its monotonic clock begins anew
 */
public record ClockReading(String daemonId, long wallTime, long monotonicTime) {
  /** Returns the wall time at which the monotonic clock showed 0. It changes with each jump. */
  public long origin() {
    return wallTime - monotonicTime;
  }
}
