package dev.drover.takeover;

import dev.drover.takeover.Plan.Kind;
import java.util.List;

/** Groups of the lineups that a design can reach. */
enum Lineups {
  /** Both members follow the schedule of 0.7.0, whichever release they run. */
  TURNS,

  /** One member follows the schedule of 0.7.0. */
  MIXED,

  /** No member takes turns, and at least one is on the bridge. */
  BRIDGE,

  /** The switch is over. */
  SLOTS,

  /** The part of {@link #SLOTS} in which the plan is changing. */
  CHANGING,

  /** The part of {@link #CHANGING} between a quick slot and the usual cycle. */
  MEASURING,

  /** The part of {@link #SLOTS} in which both logs favour the same member. */
  STEADY,

  /** The part of {@link #STEADY} with slots of 10 s. */
  UNMEASURED;

  List<Lineup> of(Design design) {
    return Logs.OF_LAST_RELEASE.reachable(design).stream()
        .map(Logs::followed)
        .distinct()
        .filter(this::contains)
        .toList();
  }

  private boolean contains(Lineup lineup) {
    return switch (this) {
      case TURNS -> lineup.equals(Lineup.OF_LAST_RELEASE);
      case MIXED -> lineup.has(Kind.TURNS) && !TURNS.contains(lineup);
      case BRIDGE -> lineup.has(Kind.BRIDGE) && !lineup.has(Kind.TURNS);
      case SLOTS -> !lineup.has(Kind.BRIDGE) && !lineup.has(Kind.TURNS);
      case CHANGING -> SLOTS.contains(lineup) && !STEADY.contains(lineup);
      case MEASURING ->
          lineup.tighterSlot().equals(Logs.QUICK)
              && CHANGING.contains(lineup)
              && lineup.ofA().cycle() == lineup.ofB().cycle();
      case STEADY -> lineup.favoured() != null && lineup.ofA().equals(lineup.ofB());
      case UNMEASURED -> STEADY.contains(lineup) && lineup.ofA().first().equals(Slot.BASE);
    };
  }
}
