package dev.drover.fencing.slots;

/**
 * How long the devices of a fencing level have taken for a machine that was running.
 *
 * @param statusMs the slowest query of the power status
 * @param offMs until the agents confirmed that the power was off
 */
public record DeviceTimes(long statusMs, long offMs) {
  /** Returns the times of an agent without {@code status}, whose slot is never shortened. */
  public static DeviceTimes withoutStatus(long offMs) {
    FencingSlot usual = FencingSlot.UNMEASURED;
    long statusMs = usual.skewMs() + usual.statusMs() - FencingSlot.SHORTEST.skewMs();
    return new DeviceTimes(statusMs, Math.max(offMs, usual.offMs()));
  }
}
