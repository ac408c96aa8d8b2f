package dev.drover.daemon.simulation;

import dev.drover.virtual.VirtualTime;
import java.time.Duration;

/** A broken guarantee. It ends the run, even if it is caught or never thrown. */
public final class Violation extends AssertionError {
  private static final long serialVersionUID = 1;

  public enum Guarantee {
    ACTIVE_ONCE,
    SIGNED_ONCE,
    SIGNING_RESUMES,
    ORDER_KEPT,
    FENCING_JUSTIFIED,
    CHANGE_KEPT,
    FENCING_REMEMBERED,
    LEFT_ALONE,
    RECOVERS,
    PROGRESS,
    STATUS_TRUTHFUL,
    NO_INTERNAL_ERROR,
    REPLAY_EQUAL
  }

  public final Guarantee guarantee;

  Violation(Guarantee guarantee, VirtualTime time, String description) {
    super("%s at %.3fs: %s".formatted(Step.word(guarantee), time.millis() / 1000.0, description));
    this.guarantee = guarantee;
    // A check may run inside a daemon, which catches what it throws.
    time.after(
        Duration.ZERO,
        () -> {
          throw this;
        });
  }
}
