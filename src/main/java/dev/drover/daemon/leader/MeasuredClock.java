package dev.drover.daemon.leader;

import dev.drover.model.signer.NodeClock;
import dev.drover.protocol.ClockReading;
import org.jspecify.annotations.Nullable;

/**
 * The last answer of another node about its clocks.
 *
 * @param monotonicOffset how far its monotonic clock is ahead of this member's, in milliseconds
 */
record MeasuredClock(ClockReading reading, long monotonicOffset) {

  /**
   * Evaluates an answer. The node has read its clocks at some time between request and answer, so
   * the former result stands as far as that allows. At first, the wall clocks are assumed to agree.
   * A slow answer therefore shows no difference that does not exist.
   *
   * @param sentAt this member's monotonic time of the request
   * @param own this member's clocks at the arrival of the answer
   */
  static MeasuredClock of(
      ClockReading reading, long sentAt, ClockReading own, @Nullable MeasuredClock former) {
    long assumed =
        former != null && former.reading.daemonId().equals(reading.daemonId())
            ? former.monotonicOffset
            : own.origin() - reading.origin();
    long least = reading.monotonicTime() - own.monotonicTime();
    long most = reading.monotonicTime() - sentAt;
    return new MeasuredClock(reading, Math.max(least, Math.min(assumed, most)));
  }

  /** Relates the node's clocks to this member's wall clock, which may have jumped since. */
  NodeClock relativeTo(ClockReading own) {
    long origin = own.origin() - monotonicOffset;
    return new NodeClock(reading.origin() - origin, reading.daemonId(), origin);
  }
}
