package dev.drover.takeover;

import org.jspecify.annotations.Nullable;

/** The plans that the members follow when they lose contact. */
record Lineup(Plan ofA, Plan ofB) {
  static final Lineup OF_LAST_RELEASE = same(Plan.TURNS);

  static Lineup same(Plan plan) {
    return new Lineup(plan, plan);
  }

  Plan of(Name member) {
    return member == Name.A ? ofA : ofB;
  }

  Lineup with(Name member, Plan plan) {
    return member == Name.A ? new Lineup(plan, ofB) : new Lineup(ofA, plan);
  }

  /** Returns the member that both logs favour; null while the plan changes. */
  @Nullable Name favoured() {
    return ofA.favoured() == ofB.favoured() ? ofA.favoured() : null;
  }

  boolean has(Plan.Kind kind) {
    return ofA.kind() == kind || ofB.kind() == kind;
  }

  /** Returns the times that a device must keep: those of the plan that allows less. */
  Slot tighterSlot() {
    return ofA.first().length() <= ofB.first().length() ? ofA.first() : ofB.first();
  }

  @Override
  public String toString() {
    return "A has %s, B has %s".formatted(ofA, ofB);
  }
}
