package dev.drover.fencing.slots;

import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The entry of the log that says when the members of a pair fence. A member follows the latest one
 * that it has stored, whether or not it knows of the commit.
 *
 * @param favoured null unless the kind is {@link Kind#FAVOUR}
 * @param first the first two slots of the first cycle
 * @param later all other slots
 * @param cycleMs the time after which the slots repeat
 * @param leadMs the time from the last contact to the first cycle, in which a loss is noticed
 */
public record SlotPlan(
    Kind kind,
    @Nullable String favoured,
    FencingSlot first,
    FencingSlot later,
    long cycleMs,
    long leadMs) {
  /** Which slots the members use. */
  public enum Kind {
    /** None: they take turns, as release 0.7.0 does. A log without a plan means the same. */
    TURNS,

    /** Like {@link #NOBODY}, after a wait in which a partner that takes turns has had its own. */
    BRIDGE,

    /** The last two of a cycle, in the order of their names. */
    NOBODY,

    /** The first two of a cycle, the favoured member first. */
    FAVOUR
  }

  private static final int SLOTS_PER_CYCLE = 4;

  public static final SlotPlan TURNS =
      unfavoured(Kind.TURNS, FencingSlot.UNMEASURED, FencingSlot.UNMEASURED, 0);

  private static final String SLOT = "(\\d{1,12})/(\\d{1,12})/(\\d{1,12})";

  private static final Pattern FORMAT =
      Pattern.compile(
          "(bridge|nobody|favour) "
              + SLOT
              + " "
              + SLOT
              + " ([1-9]\\d{0,12}) (\\d{1,12})(?: (.+))?");

  /** The flag of both members that holds the plan. */
  public static final NodeFlag<SlotPlan> FLAG =
      new NodeFlag<>("fencing-slots", SlotPlan::parse, SlotPlan::format);

  /** Returns the plan of a state. */
  public static SlotPlan in(ClusterState state) {
    return state.status().nodes().stream()
        .flatMap(node -> Stream.ofNullable(node.get(FLAG)))
        .findFirst()
        .orElse(TURNS);
  }

  /** Returns the plan that lets a member fence first. */
  public static SlotPlan favour(String member, FencingSlot slot, long leadMs) {
    FencingSlot later = slot.roundedUp();
    return new SlotPlan(
        Kind.FAVOUR, member, slot, later, SLOTS_PER_CYCLE * later.lengthMs(), leadMs);
  }

  private static SlotPlan unfavoured(Kind kind, FencingSlot one, FencingSlot other, long leadMs) {
    FencingSlot shorter = one.lengthMs() <= other.lengthMs() ? one : other;
    long longer = Math.max(one.lengthMs(), other.lengthMs());
    return new SlotPlan(kind, null, shorter, shorter, SLOTS_PER_CYCLE * longer, leadMs);
  }

  public boolean hasSlots() {
    return kind != Kind.TURNS;
  }

  public boolean favours(String member) {
    return member.equals(favoured);
  }

  /**
   * Returns the plan that may follow this one, once both members have stored this one. Their logs
   * then differ by one plan at most, and two plans that follow each other never give the members
   * the same time.
   *
   * @param goal a plan that favours a member
   */
  public SlotPlan stepTowards(SlotPlan goal) {
    return switch (kind) {
      case TURNS -> unfavoured(Kind.BRIDGE, goal.later, goal.later, goal.leadMs);
      case BRIDGE, NOBODY -> afterNobody(goal);
      case FAVOUR -> equals(goal) ? this : unfavoured(Kind.NOBODY, later, goal.later, leadMs);
    };
  }

  /** Returns the next plan on the way back to {@link #TURNS}, which may pass the goal. */
  public SlotPlan stepBack(SlotPlan goal) {
    return switch (kind) {
      case TURNS, BRIDGE -> TURNS;
      case NOBODY -> afterNobody(goal);
      case FAVOUR -> unfavoured(Kind.BRIDGE, later, later, leadMs);
    };
  }

  /** The goal may have changed meanwhile, to a length that needs another passage. */
  private SlotPlan afterNobody(SlotPlan goal) {
    boolean leavesRoom = later.lengthMs() <= goal.later.lengthMs() && goal.cycleMs <= cycleMs;
    return leavesRoom ? goal : favour(Objects.requireNonNull(goal.favoured), later, leadMs);
  }

  private String format() {
    String name = kind.name().toLowerCase(Locale.ROOT);
    String plan = "%s %s %s %d %d".formatted(name, format(first), format(later), cycleMs, leadMs);
    return favoured == null ? plan : plan + " " + favoured;
  }

  private static String format(FencingSlot slot) {
    return slot.skewMs() + "/" + slot.statusMs() + "/" + slot.offMs();
  }

  private static @Nullable SlotPlan parse(String text) {
    Matcher parts = FORMAT.matcher(text);
    if (!parts.matches()) {
      return null;
    }
    return new SlotPlan(
        Kind.valueOf(parts.group(1).toUpperCase(Locale.ROOT)),
        parts.group(10),
        parseSlot(parts, 2),
        parseSlot(parts, 5),
        Long.parseLong(parts.group(8)),
        Long.parseLong(parts.group(9)));
  }

  private static FencingSlot parseSlot(Matcher parts, int firstGroup) {
    return new FencingSlot(
        Long.parseLong(parts.group(firstGroup)),
        Long.parseLong(parts.group(firstGroup + 1)),
        Long.parseLong(parts.group(firstGroup + 2)));
  }
}
