package dev.drover.fencing.slots;

/**
 * The time that a member has to fence, as the times that it allows a device.
 *
 * <pre>
 * | skew + 2 status | off               | off + skew              |
 * | may call        | the agent may run | a command may still act |
 * </pre>
 *
 * @param skewMs by how much the instants may differ from which the members count
 * @param statusMs how long a query may take
 * @param offMs how long the device may take to cut the power
 */
public record FencingSlot(long skewMs, long statusMs, long offMs) {
  /** The slot for devices that have not been measured. */
  public static final FencingSlot UNMEASURED = ofLength(10_000);

  /** A busy machine needs these times even for the quickest device. */
  public static final FencingSlot SHORTEST = new FencingSlot(500, 350, 350);

  /** Divides a length that does not come from a measurement. */
  public static FencingSlot ofLength(long lengthMs) {
    long skew = lengthMs / 10;
    long status = lengthMs * 3 / 20;
    return new FencingSlot(skew, status, lengthMs / 2 - skew - status);
  }

  public long lengthMs() {
    return 2 * (skewMs + statusMs + offMs);
  }

  /** Returns the last offset at which a member may call. */
  long lastCallMs() {
    return skewMs + 2 * statusMs;
  }

  /** Returns the longest answer after which the slot still has room for a call of that pace. */
  long promptAnswerMs() {
    return lengthMs() / 4;
  }

  /** Returns the offset at which the agent is killed. */
  long deadlineMs() {
    return lastCallMs() + offMs;
  }

  /** Returns the slot that allows each time of this one and of another. */
  public FencingSlot covering(FencingSlot other) {
    return new FencingSlot(
        Math.max(skewMs, other.skewMs),
        Math.max(statusMs, other.statusMs),
        Math.max(offMs, other.offMs));
  }

  /** Returns this slot with at least some length. Each of its times grows alike. */
  public FencingSlot stretchedTo(long leastMs) {
    if (lengthMs() >= leastMs) {
      return this;
    }
    long skew = skewMs * leastMs / lengthMs();
    long status = statusMs * leastMs / lengthMs();
    return new FencingSlot(skew, status, (leastMs + 1) / 2 - skew - status);
  }

  /**
   * Returns the slot of the later cycles. Its length is that of an unmeasured one times a power of
   * two, so that the cycles of any two plans end together.
   */
  FencingSlot roundedUp() {
    FencingSlot rounded = UNMEASURED;
    while (!rounded.equals(rounded.covering(this))) {
      rounded = ofLength(2 * rounded.lengthMs());
    }
    return rounded;
  }
}
