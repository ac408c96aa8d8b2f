package dev.drover.takeover;

/**
 * A machine of the pair.
 *
 * @param cutIn the ticks until a command that its device has received acts; zero if there is none
 * @param hadFault whether something has hit it that has spared its partner
 */
record Machine(Power power, Daemon daemon, int cutIn, boolean hadFault) {
  enum Power {
    /** It may run services. */
    ON,
    OFF,

    /** It has had no contact since its boot, so it neither fences nor starts anything. */
    REBOOTED
  }

  static Machine running(Daemon daemon) {
    return new Machine(Power.ON, daemon, 0, false);
  }

  static Machine dead(Power power) {
    return new Machine(power, Daemon.IDLE, 0, true);
  }

  boolean isOn() {
    return power == Power.ON;
  }

  boolean isAtRest() {
    return daemon.member() == null && cutIn == 0;
  }

  Machine with(Daemon next) {
    return new Machine(power, next, cutIn, hadFault);
  }

  Machine withFault() {
    return new Machine(power, daemon, cutIn, true);
  }

  Machine commanded(int offTime) {
    return new Machine(power, daemon, cutIn == 0 ? offTime : Math.min(cutIn, offTime), hadFault);
  }

  /** Lets its device work for a tick. */
  Machine tick(Power afterCut) {
    if (cutIn == 1) {
      return new Machine(afterCut, Daemon.IDLE, 0, hadFault);
    }
    return cutIn == 0 ? this : new Machine(power, daemon, cutIn - 1, hadFault);
  }
}
