package dev.drover.fencing.slots;

/**
 * What one member keeps to while it fences its partner. Times count as the timetable does.
 *
 * @param graceMs for how long the partner may be unable to fence, through no fault of its own
 * @param notBeforeMs when the delay of the rules ends
 * @param notBeforeIfOffMs when it ends for a partner that is off
 */
public record SlotTerms(
    SlotTimetable timetable, long graceMs, long notBeforeMs, long notBeforeIfOffMs) {
  /** Whether the delay of the rules has ended. */
  public boolean isDue(long timeMs, boolean isPartnerOff) {
    return timeMs >= (isPartnerOff ? notBeforeIfOffMs : notBeforeMs);
  }
}
