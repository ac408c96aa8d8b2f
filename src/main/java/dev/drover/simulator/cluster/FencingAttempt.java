package dev.drover.simulator.cluster;

import java.time.Instant;
import java.util.Objects;

/**
 * A fencing that has started.
 *
 * @param switchTime when the power is switched, after all delays; if it fails, when that is tried
 * @param endTime when it ends, unless something interrupts it
 * @param canSucceed whether it then succeeds
 * @param isInSlot whether it keeps to the slots of a pair, so that no other one can race it
 */
public record FencingAttempt(
    StartedAction started,
    Instant switchTime,
    Instant endTime,
    boolean canSucceed,
    boolean isInSlot) {
  public String target() {
    return Objects.requireNonNull(started.action().node());
  }

  /**
   * Returns whether the target belongs to another partition, which has started the other attempt.
   */
  public boolean targetsPartitionOf(FencingAttempt other) {
    return other.started.decision().members().contains(target())
        && !started.decision().members().contains(target());
  }

  public boolean hasSucceeded() {
    return started.decision().performedActions().stream()
        .anyMatch(performed ->
            performed.succeeded()
                && performed.startTime().equals(started.startTime())
                && performed.action().equals(started.action()));
  }
}
