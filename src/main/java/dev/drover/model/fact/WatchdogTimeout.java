package dev.drover.model.fact;

import dev.drover.model.FormerName;

/**
 * States how long fencing waits for the watchdog of a node without a fencing device. If rules
 * conclude several, the highest number counts.
 *
 * @param millis the time in milliseconds; below 0 for as long as the watchdog needs
 */
@FormerName("WatchdogTime")
public record WatchdogTimeout(long millis) {
  /** Fencing waits as long as the watchdog needs. */
  public static WatchdogTimeout automatic() {
    return new WatchdogTimeout(-1);
  }
}
