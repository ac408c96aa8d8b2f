package dev.drover.controller.pair;

/**
 * Says why a member continues without the other one.
 *
 * @param action what the fencing device has done; {@code off} without a device
 * @param reason how it is known that the other member is off, or why that does not matter
 * @param isConfirmed whether an operator has confirmed it, in place of fencing
 */
public record Departure(String member, String action, String reason, boolean isConfirmed) {
  /** Returns the departure of a member that an operator has confirmed as off. */
  public static Departure confirmed(String member, String reason) {
    return new Departure(member, "off", reason, true);
  }

  static Departure unfenced(String member, String reason) {
    return new Departure(member, "off", reason, false);
  }
}
