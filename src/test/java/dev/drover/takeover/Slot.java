package dev.drover.takeover;

import dev.drover.fencing.slots.FencingSlot;

/**
 * The length of a slot, as the times that it allows a device.
 *
 * <pre>
 * | skew + 2 status | off               | off + skew              |
 * | may call        | the agent may run | a command may still act |
 * </pre>
 *
 * @param statusTime how long a query may take
 * @param offTime how long the device may take to cut the power
 */
record Slot(int statusTime, int offTime) {
  /** The slot for a device that has not been measured. */
  static final Slot BASE = ofLength(10);

  /** Divides a length that does not come from a measurement. */
  static Slot ofLength(int length) {
    int statusTime = length / 10;
    return new Slot(statusTime, length / 2 - Times.SKEW - statusTime);
  }

  FencingSlot ofProduct() {
    long tick = Times.TICK_MILLIS;
    return new FencingSlot(Times.SKEW * tick, statusTime * tick, offTime * tick);
  }

  int length() {
    return 2 * (Times.SKEW + statusTime + offTime);
  }

  /** Returns the last offset at which a member may call. */
  int lastCall() {
    return Times.SKEW + 2 * statusTime;
  }

  /** Returns the offset at which the agent is killed. */
  int deadline() {
    return lastCall() + offTime;
  }

  /**
   * Returns the slot of the later cycles. Its length is the base times a power of two, so that the
   * cycles of any two plans end together.
   */
  Slot roundedUp() {
    Slot rounded = BASE;
    while (rounded.statusTime < statusTime || rounded.offTime < offTime) {
      rounded = ofLength(2 * rounded.length());
    }
    return rounded;
  }
}
