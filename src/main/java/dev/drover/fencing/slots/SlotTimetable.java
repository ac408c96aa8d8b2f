package dev.drover.fencing.slots;

/**
 * Says when one member has its slots. Times count from the last contact in both directions, plus
 * the lead of the plan, and are negative before that. No event moves a slot.
 *
 * @param isFavoured whether the plan favours this member
 * @param isFirstByName whether its name comes before its partner's
 * @param reconnectMs how long the members need to meet again after an outage
 * @param holdMs how much longer the network and the device must answer before any slot is used
 */
public record SlotTimetable(
    SlotPlan plan, boolean isFavoured, boolean isFirstByName, long reconnectMs, long holdMs) {
  /** The parts of a slot. */
  enum Phase {
    OUTSIDE,
    MAY_CALL,

    /** A call that has begun may go on. */
    MAY_CONTINUE,

    /** A command that the device has received may still act. */
    SETTLING
  }

  Phase phaseAt(long timeMs) {
    FencingSlot slot = timeMs < plan.cycleMs() ? plan.first() : plan.later();
    long offset = timeMs % plan.cycleMs() - startOf(slot);
    if (offset < 0 || offset >= slot.lengthMs()) {
      return Phase.OUTSIDE;
    }
    if (offset <= slot.lastCallMs()) {
      return Phase.MAY_CALL;
    }
    return offset < slot.deadlineMs() ? Phase.MAY_CONTINUE : Phase.SETTLING;
  }

  /** Returns when the first slot of this member begins. */
  public long firstStartMs() {
    return startOf(plan.first());
  }

  private long startOf(FencingSlot slot) {
    if (plan.kind() == SlotPlan.Kind.FAVOUR) {
      return isFavoured ? 0 : slot.lengthMs();
    }
    return plan.cycleMs() - (isFirstByName ? 2 : 1) * slot.lengthMs();
  }

  /** Whether a cycle is one in which this member, and not its partner, may outlast its slot. */
  boolean ownsCycleAt(long timeMs) {
    boolean isFirst = plan.kind() == SlotPlan.Kind.FAVOUR ? isFavoured : isFirstByName;
    // A device is known to be slow from the second cycle on.
    return isFirst == (timeMs / plan.cycleMs() % 2 == 1);
  }

  /** Whether a cycle has begun in some time up to an instant. */
  boolean hasCycleBegun(long timeMs, long elapsedMs) {
    return timeMs >= 0 && timeMs % plan.cycleMs() < elapsedMs;
  }

  /** The favoured member must not lose its slot to a silence that its partner could not see yet. */
  long toleranceMs() {
    return isFavoured ? plan.first().skewMs() : 0;
  }
}
