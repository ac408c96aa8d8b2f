package dev.drover.fencing.slots;

/** What a member learns while it waits for its slot. */
public sealed interface SlotEvent {
  /**
   * Time has passed. Only this event has an effect, so one follows each of the others.
   *
   * @param timeMs as the {@link SlotTimetable} counts
   * @param hasNetwork whether a {@code reach} address answers, or none is configured
   * @param isWanted whether the device would be called if it could
   */
  record Tick(long timeMs, long elapsedMs, boolean hasNetwork, boolean isWanted)
      implements SlotEvent {}

  /** A query has succeeded. */
  record Answered(long durationMs, boolean isPartnerOff) implements SlotEvent {}

  /** A query has failed. */
  record QueryFailed(long timeMs) implements SlotEvent {}

  /** The call has ended, with any result. */
  record CallEnded() implements SlotEvent {}
}
