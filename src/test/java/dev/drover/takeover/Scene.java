package dev.drover.takeover;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * What may happen in one search.
 *
 * @param faults each of these can begin at any tick
 * @param faultLimit how many of them happen at most
 * @param outageLimit an outage lasts for any number of ticks up to this one
 * @param skew the most by which one member notices the loss later than the other
 * @param turns of a member that follows the schedule of 0.7.0
 */
record Scene(
    Onset onset,
    Device.Kind device,
    Set<Fault> faults,
    int faultLimit,
    int outageLimit,
    int skew,
    Turns turns) {
  static final int UNLIMITED = Integer.MAX_VALUE;

  /** Why the members have lost contact. */
  enum Onset {
    /** Both are well, and never meet again. */
    SPLIT,
    POWER_LOSS,

    /** A machine runs its services, but its daemon does nothing any more. */
    HANG,

    /** The pair splits just after a member has seen the other's daemon exit. */
    SPLIT_DURING_RESTART,

    /** The switch fails, and the members meet again when it is back. */
    SWITCH_FAILURE
  }

  enum Fault {
    OUTAGE_OF_BOTH(Outage.SWITCH, Outage.SWITCH_BUT_NOT_DEVICES, Outage.DEVICES),
    OUTAGE_OF_ONE(Outage.PORT_OF_A, Outage.PORT_OF_B, Outage.DEVICE_OF_A, Outage.DEVICE_OF_B),
    FAILED_CALL,
    HUNG_AGENT,

    /** A daemon ends and starts again, which its partner cannot see. */
    CRASH;

    private final Set<Outage> outages = EnumSet.noneOf(Outage.class);

    Fault(Outage... outages) {
      this.outages.addAll(List.of(outages));
    }

    Set<Outage> outages() {
      return outages;
    }
  }

  static Scene of(Onset onset) {
    return new Scene(
        onset, Device.Kind.PUNCTUAL, Set.of(), 0, UNLIMITED, Times.SKEW, Turns.OF_STARTERS);
  }

  Scene with(Device.Kind kind) {
    return new Scene(onset, kind, faults, faultLimit, outageLimit, skew, turns);
  }

  Scene with(Turns others) {
    return new Scene(onset, device, faults, faultLimit, outageLimit, skew, others);
  }

  Scene withSkew(int ticks) {
    return new Scene(onset, device, faults, faultLimit, outageLimit, ticks, turns);
  }

  Scene withOutagesUpTo(int ticks) {
    return new Scene(onset, device, faults, faultLimit, ticks, skew, turns);
  }

  Scene withOneOf(Fault... possible) {
    return new Scene(onset, device, EnumSet.copyOf(List.of(possible)), 1, outageLimit, skew, turns);
  }

  Scene withAnyFault() {
    return withOneOf(Fault.values());
  }

  Scene twice() {
    return new Scene(onset, device, faults, 2 * faultLimit, outageLimit, skew, turns);
  }

  boolean hasReunion() {
    return onset == Onset.SWITCH_FAILURE;
  }

  @Override
  public String toString() {
    return "%s, %s device, %d of %s, delay %d s"
        .formatted(onset, device, faultLimit, faults, turns.delay());
  }
}
