package dev.drover.fencing;

import java.time.Duration;

/** Port: decides whether a request may call a device now. Asked on any thread. */
@FunctionalInterface
public interface CallPermit {
  /** Returns whether the request must fail. Asked just before each call of a device. */
  boolean isOutdated();

  /** Returns how long a further device must wait, because a cancellation may be on its way. */
  default Duration timeToCatchUp() {
    return Duration.ZERO;
  }
}
