package dev.drover.fencing;

import java.time.Duration;
import java.util.Optional;

/** Port: decides whether a request may call a device now. Asked on any thread. */
@FunctionalInterface
public interface CallPermit {
  /** Returns whether the request must fail. Asked just before each call of a device. */
  boolean isOutdated();

  /** Returns how long a further device must wait, because a cancellation may be on its way. */
  default Duration timeToCatchUp() {
    return Duration.ZERO;
  }

  /**
   * Returns the time that the node gets to reconnect after this member's network has returned. Zero
   * if this member reaches another voter, and so need not check its network.
   */
  default Duration reconnectTime() {
    return Duration.ZERO;
  }

  /** Returns whether the node may fence this member too, but has a later turn. */
  default boolean hasHeadStart() {
    return false;
  }

  /** Returns the gate that each level must pass, if there is one. */
  default Optional<LevelGate> gate() {
    return Optional.empty();
  }
}
