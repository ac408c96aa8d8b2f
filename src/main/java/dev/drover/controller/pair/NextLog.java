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

  /** This member has started alone, so its log loses against one that the other has continued. */
  record AfterLoneStart() implements NextLog {}

  /** The log must win against that which the other member has begun after a start alone. */
  record Outranking(long rivalEpoch) implements NextLog {}
}
