package dev.drover.takeover;

import dev.drover.fencing.slots.SlotTimetable;
import org.jspecify.annotations.Nullable;

/**
 * Says when one member has its slots. Times count from the last heartbeat that both members have
 * acknowledged, plus the node timeout.
 *
 * <p>This is no record, because the search would hash it with each state.
 */
final class Timetable {
  /** An instant within a slot of this member. */
  record Position(Slot slot, int offset) {}

  private final Design design;
  private final Plan plan;
  private final Name self;
  private final int bridgeWait;
  private final int repeatsFrom;

  Timetable(Design design, Plan plan, Name self, Turns turns) {
    this.design = design;
    this.plan = plan;
    this.self = self;
    this.bridgeWait =
        design.has(Rule.BRIDGE_OUTWAITS_ALL_ROUNDS) ? turns.allRounds() : turns.round();
    this.repeatsFrom = findStartOfRepetition();
  }

  /** Returns the daemon's timetable with the same slots. */
  SlotTimetable ofProduct() {
    return new SlotTimetable(
        plan.ofProduct(),
        isFavoured(),
        self == Name.A,
        Times.RECONNECT * Times.TICK_MILLIS,
        hold() * Times.TICK_MILLIS);
  }

  boolean has(Rule rule) {
    return design.has(rule);
  }

  boolean isFavoured() {
    return plan.favoured() == self;
  }

  /** Returns how long the network and the device must have answered before any slot is used. */
  int hold() {
    return plan.kind() == Plan.Kind.BRIDGE ? bridgeWait : 0;
  }

  int statusTime() {
    return plan.first().statusTime();
  }

  boolean beginsCycle(int time) {
    return time % plan.cycle() == 0;
  }

  /** Returns the next time, less a cycle if that changes nothing. This keeps the model finite. */
  int after(int time) {
    int next = time + 1;
    boolean endsEarly =
        !has(Rule.MEASURING_MOVES_NO_CYCLE)
            && plan.kind() == Plan.Kind.FAVOUR
            && next == Plan.SLOTS_PER_CYCLE * plan.first().length();
    if (endsEarly) {
      return plan.cycle();
    }
    return next == repeatsFrom + plan.cycle() ? repeatsFrom : next;
  }

  private int findStartOfRepetition() {
    boolean isFirstCycleUsual = plan.first().equals(plan.later()) && has(Rule.SLOTS_REPEAT);
    return isFirstCycleUsual ? Times.SKEW : plan.cycle();
  }

  boolean hasFirstSlotBegun(int time) {
    return time >= startOf(plan.first());
  }

  /** Returns null outside the slots of this member. */
  @Nullable Position find(int time) {
    boolean isFirstCycle = time < plan.cycle();
    if (!isFirstCycle && !has(Rule.SLOTS_REPEAT)) {
      return null;
    }
    Slot slot = isFirstCycle ? plan.first() : plan.later();
    int offset = time % plan.cycle() - startOf(slot);
    return offset >= 0 && offset < slot.length() ? new Position(slot, offset) : null;
  }

  private int startOf(Slot slot) {
    if (plan.kind() == Plan.Kind.FAVOUR) {
      boolean isFirst = has(Rule.FAVOURED_GOES_FIRST) ? isFavoured() : self == Name.A;
      return isFirst ? 0 : slot.length();
    }
    int ofBoth = has(Rule.NOBODY_HAS_OWN_SLOTS) ? plan.cycle() - 2 * slot.length() : 0;
    boolean isFirst = self == Name.A || !has(Rule.NAMES_ORDER_NOBODY);
    return isFirst ? ofBoth : ofBoth + slot.length();
  }
}
