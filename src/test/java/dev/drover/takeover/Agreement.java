package dev.drover.takeover;

import java.util.Objects;

/**
 * Chooses the plan that the leader writes next. The members' logs differ by one entry at most, so
 * any two plans that follow each other must give them different times.
 */
record Agreement(Design design) {
  /**
   * What the leader wants to reach.
   *
   * @param favour the plan that suits the present services and devices
   * @param doBothKnowSlots whether both members report the capability
   * @param isGoingBack whether the operator prepares for 0.7.0
   */
  record Goal(Plan favour, boolean doBothKnowSlots, boolean isGoingBack) {}

  /**
   * Returns the next plan, which is the latest one if there is nothing to write.
   *
   * @param isCommitted whether both members have stored the latest plan
   */
  Plan next(Plan latest, boolean isCommitted, Goal goal) {
    if (!isCommitted && design.has(Rule.ONE_STEP_AT_A_TIME)) {
      return latest;
    }
    boolean wantsTurns =
        goal.isGoingBack() || (!goal.doBothKnowSlots() && design.has(Rule.SWITCH_NEEDS_BOTH));
    if (wantsTurns) {
      return towardsTurns(latest, goal.favour());
    }
    return towards(latest, goal.favour());
  }

  private Plan towardsTurns(Plan latest, Plan favour) {
    return switch (latest.kind()) {
      case TURNS, BRIDGE -> Plan.TURNS;
      case NOBODY -> afterNobody(latest, favour);
      case FAVOUR -> bridgeTo(Plan.TURNS, latest.later());
    };
  }

  private Plan towards(Plan latest, Plan favour) {
    return switch (latest.kind()) {
      case TURNS -> bridgeTo(favour, favour.later());
      case BRIDGE, NOBODY -> afterNobody(latest, favour);
      case FAVOUR -> afterFavour(latest, favour);
    };
  }

  private Plan bridgeTo(Plan destination, Slot later) {
    return design.has(Rule.SWITCH_THROUGH_BRIDGE) ? Plan.bridge(later) : destination;
  }

  private Plan afterFavour(Plan latest, Plan favour) {
    boolean changesMember =
        latest.favoured() != favour.favoured() && design.has(Rule.FAVOUR_PASSES_THROUGH_NOBODY);
    boolean changesLength =
        !latest.first().equals(favour.first()) && design.has(Rule.LENGTH_PASSES_THROUGH_NOBODY);
    if (!changesMember && !changesLength) {
      return favour;
    }
    Slot former = design.has(Rule.NOBODY_FITS_BOTH_LENGTHS) ? latest.later() : favour.later();
    return Plan.nobody(former, favour.later());
  }

  /** The goal may have changed meanwhile, to a length that needs another passage. */
  private static Plan afterNobody(Plan latest, Plan favour) {
    if (latest.leavesRoomFor(favour)) {
      return favour;
    }
    return Plan.favour(Objects.requireNonNull(favour.favoured()), latest.later());
  }
}
