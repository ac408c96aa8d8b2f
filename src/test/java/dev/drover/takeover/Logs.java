package dev.drover.takeover;

import dev.drover.takeover.Agreement.Goal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The pair while it has contact. It can split in each of these states.
 *
 * @param ahead the member whose latest plan the other one lacks; null if there is none
 * @param upgraded the members that know the slots
 */
record Logs(Lineup stored, @Nullable Name ahead, Set<Name> upgraded) {
  /** The slot for a device that was measured as quick. */
  static final Slot QUICK = new Slot(1, 1);

  /** The slot for a device that was measured as slow, or for a stated delay of 15 s. */
  static final Slot LONG = Slot.ofLength(20);

  static final Logs OF_LAST_RELEASE = new Logs(Lineup.OF_LAST_RELEASE, null, Set.of());

  /**
   * Returns every state that can follow, whenever services move, or devices and releases change.
   */
  Set<Logs> reachable(Design design) {
    Set<Logs> seen = new LinkedHashSet<>(List.of(this));
    Deque<Logs> open = new ArrayDeque<>(seen);
    while (!open.isEmpty()) {
      for (Logs next : open.removeFirst().successors(design)) {
        if (seen.add(next)) {
          open.addLast(next);
        }
      }
    }
    return seen;
  }

  /** Release 0.7.0 ignores the plan in its log. */
  Lineup followed() {
    Lineup followed = stored;
    for (Name member : Name.values()) {
      if (!upgraded.contains(member)) {
        followed = followed.with(member, Plan.TURNS);
      }
    }
    return followed;
  }

  private List<Logs> successors(Design design) {
    List<Logs> next = new ArrayList<>();
    if (ahead != null) {
      next.add(new Logs(Lineup.same(stored.of(ahead)), null, upgraded));
    }
    for (Name member : Name.values()) {
      if (!upgraded.contains(member) || mayDowngrade(design)) {
        next.add(withOtherRelease(member));
      }
      // Either one can be ahead, because a leader sends an entry before its own disk has it.
      if (!upgraded.isEmpty() && ahead != member.partner()) {
        goals().forEach(goal -> next.add(written(member, goal, design)));
      }
    }
    return next;
  }

  private boolean mayDowngrade(Design design) {
    return stored.equals(Lineup.OF_LAST_RELEASE) || !design.has(Rule.TURNS_BEFORE_DOWNGRADE);
  }

  private Logs withOtherRelease(Name member) {
    Set<Name> changed = EnumSet.noneOf(Name.class);
    changed.addAll(upgraded);
    if (!changed.remove(member)) {
      changed.add(member);
    }
    return new Logs(stored, ahead, changed);
  }

  private List<Goal> goals() {
    boolean doBothKnowSlots = upgraded.size() == Name.values().length;
    List<Goal> goals = new ArrayList<>();
    for (Name favoured : Name.values()) {
      for (Slot slot : List.of(Slot.BASE, QUICK, LONG)) {
        goals.add(new Goal(Plan.favour(favoured, slot), doBothKnowSlots, false));
        goals.add(new Goal(Plan.favour(favoured, slot), doBothKnowSlots, true));
      }
    }
    return goals;
  }

  private Logs written(Name member, Goal goal, Design design) {
    Plan latest = stored.of(member);
    Plan next = new Agreement(design).next(latest, ahead == null, goal);
    return next.equals(latest) ? this : new Logs(stored.with(member, next), member, upgraded);
  }
}
