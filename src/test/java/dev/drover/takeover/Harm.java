package dev.drover.takeover;

/** What must not happen. */
enum Harm {
  /** A member takes over while its partner may run services. */
  RUNS_TWICE,
  BOTH_OFF,

  /** The member that both logs favour is turned off, although no fault has hit it alone. */
  FAVOURED_LOST,

  /** A member is turned off although the two were about to meet again. */
  NEEDLESS_FENCING,

  /** The faults are over, and yet nobody ever takes over. Only {@link Search} can see this. */
  NO_TAKEOVER;

  boolean hasHit(World world, Name member) {
    Machine machine = world.of(member);
    Machine partner = world.of(member.partner());
    return switch (this) {
      case RUNS_TWICE -> machine.daemon().hasTakenOver() && partner.isOn();
      case BOTH_OFF -> !machine.isOn() && !partner.isOn();
      case FAVOURED_LOST ->
          !machine.isOn() && !machine.hadFault() && world.setting().favoured() == member;
      case NEEDLESS_FENCING -> !machine.isOn() && world.setting().scene().hasReunion();
      case NO_TAKEOVER -> false;
    };
  }

  boolean isIn(World world) {
    return hasHit(world, Name.A) || hasHit(world, Name.B);
  }
}
