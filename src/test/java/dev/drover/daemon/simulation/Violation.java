package dev.drover.daemon.simulation;

import dev.drover.virtual.VirtualTime;

/** A broken guarantee, which ends a run. */
final class Violation extends AssertionError {
  private static final long serialVersionUID = 1;

  enum Guarantee {
    ACTIVE_ONCE,
    ORDER_KEPT,
    FENCING_JUSTIFIED,
    CHANGE_KEPT,
    PROGRESS,
    STATUS_TRUTHFUL,
    NO_INTERNAL_ERROR
  }

  final Guarantee guarantee;

  Violation(Guarantee guarantee, VirtualTime time, String description) {
    super("%s at %.3fs: %s".formatted(Step.word(guarantee), time.millis() / 1000.0, description));
    this.guarantee = guarantee;
  }
}
