package dev.drover.controller.pair;

/** The log with which a member continues alone. Its kind decides which of two logs wins. */
public sealed interface NextLog {
  /** The other member is off. */
  record AfterPowerOff(boolean mayLoseChanges) implements NextLog {}

  /**
   * The other member may continue alone as well.
   *
   * @param runsServices whether this member's log should win then
   */
  record WithoutFencing(boolean runsServices) implements NextLog {}

  /** The log must win against that of the other member, which has this epoch. */
  record Overtaking(long rivalEpoch) implements NextLog {}
}
