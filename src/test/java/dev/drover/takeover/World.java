package dev.drover.takeover;

/**
 * The true state of a pair that has lost contact.
 *
 * @param faultsLeft how many more faults may begin
 * @param outageAge counted only if the scene limits it, so that long outages share their states
 * @param reunionIn the ticks until the members meet again; zero if that is not in sight
 */
record World(
    Setting setting,
    Machine a,
    Machine b,
    Outage outage,
    int faultsLeft,
    int outageAge,
    int reunionIn) {
  Machine of(Name member) {
    return member == Name.A ? a : b;
  }

  World with(Name member, Machine machine) {
    if (member == Name.A) {
      return new World(setting, machine, b, outage, faultsLeft, outageAge, reunionIn);
    }
    return new World(setting, a, machine, outage, faultsLeft, outageAge, reunionIn);
  }

  World with(Name member, Daemon daemon) {
    return with(member, of(member).with(daemon));
  }

  World with(Outage next) {
    int age = next == Outage.NONE ? 0 : outageAge;
    World changed = new World(setting, a, b, next, faultsLeft, age, reunionIn);
    Name victim = next.victim();
    return victim == null ? changed : changed.with(victim, of(victim).withFault());
  }

  World withReunionIn(int ticks) {
    return new World(setting, a, b, outage, faultsLeft, outageAge, ticks);
  }

  World withOlderOutage() {
    if (outage == Outage.NONE || setting.scene().outageLimit() == Scene.UNLIMITED) {
      return this;
    }
    return new World(setting, a, b, outage, faultsLeft, outageAge + 1, reunionIn);
  }

  boolean mustOutageEnd() {
    return outageAge == setting.scene().outageLimit();
  }

  World spendingFault() {
    return new World(setting, a, b, outage, faultsLeft - 1, outageAge, reunionIn);
  }

  /** Whether nobody fences any more: after a takeover or a reunion, or with both machines off. */
  boolean isSettled() {
    return a.isAtRest() && b.isAtRest();
  }
}
