package dev.drover.takeover;

import dev.drover.fencing.slots.SlotPlan;
import org.jspecify.annotations.Nullable;

/**
 * The entry of the log that says when the members fence. A member follows the latest one that it
 * has stored, whether or not it knows of the commit.
 *
 * @param favoured null unless the kind is {@link Kind#FAVOUR}
 * @param first slots 1 and 2 of the first cycle
 * @param later all other slots
 * @param cycle the time after which the slots repeat
 */
record Plan(Kind kind, @Nullable Name favoured, Slot first, Slot later, int cycle) {
  enum Kind {
    /** The schedule of 0.7.0. A log without a plan means the same. */
    TURNS,

    /** Like {@link #NOBODY}, after a wait in which a partner that takes turns has had its own. */
    BRIDGE,

    /** Slots 3 and 4. */
    NOBODY,

    /** Slots 1 and 2. */
    FAVOUR
  }

  static final int SLOTS_PER_CYCLE = 4;

  static final Plan TURNS = unfavoured(Kind.TURNS, Slot.BASE, Slot.BASE);

  static Plan favour(Name member, Slot measured) {
    Slot later = measured.roundedUp();
    return new Plan(Kind.FAVOUR, member, measured, later, SLOTS_PER_CYCLE * later.length());
  }

  static Plan bridge(Slot later) {
    return unfavoured(Kind.BRIDGE, later, later);
  }

  /** Returns the plan between two others, whose later slots are given. */
  static Plan nobody(Slot one, Slot other) {
    if (one.length() <= other.length()) {
      return unfavoured(Kind.NOBODY, one, other);
    }
    return unfavoured(Kind.NOBODY, other, one);
  }

  private static Plan unfavoured(Kind kind, Slot shorter, Slot longer) {
    return new Plan(kind, null, shorter, shorter, SLOTS_PER_CYCLE * longer.length());
  }

  /** Whether slots 1 and 2 of another plan avoid slots 3 and 4 of this one. */
  boolean leavesRoomFor(Plan other) {
    return later.length() <= other.later.length() && other.cycle <= cycle;
  }

  /** Returns the daemon's plan with the same slots. */
  SlotPlan ofProduct() {
    return new SlotPlan(
        SlotPlan.Kind.valueOf(kind.name()),
        favoured == null ? null : favoured.name(),
        first.ofProduct(),
        later.ofProduct(),
        cycle * Times.TICK_MILLIS,
        0);
  }

  @Override
  public String toString() {
    return switch (kind) {
      case TURNS -> "turns";
      case BRIDGE -> "bridge(%d s)".formatted(later.length());
      case NOBODY -> "nobody(%d s of %d s)".formatted(later.length(), cycle);
      case FAVOUR -> "favour(%s, %d s)".formatted(favoured, first.length());
    };
  }
}
