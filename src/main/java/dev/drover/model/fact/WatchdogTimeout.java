package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * States how long the cluster waits until a node that is fenced by its watchdog counts as reset. If
 * rules conclude several, the highest number counts.
 *
 * @param millis the time in milliseconds; below 0 for as long as the watchdog needs
 */
@ConcludedFact(from = Stage.EXECUTE, until = Stage.EXECUTE)
public record WatchdogTimeout(long millis) {
  /** Fencing waits as long as the watchdog needs. */
  public static WatchdogTimeout automatic() {
    return new WatchdogTimeout(-1);
  }
}
