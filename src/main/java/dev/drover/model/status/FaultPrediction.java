package dev.drover.model.status;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * States what one fault would do to a service.
 *
 * @param node the node on which the fault happens
 * @param nodes where the service would run, or be promoted; empty if it stays down
 * @param downtime the simulated time from the detection of the fault to the end of the recovery
 * @param obstacle why the service would stay down; null if it would not
 */
public record FaultPrediction(
    Trigger trigger,
    String node,
    List<String> nodes,
    Duration downtime,
    @Nullable Obstacle obstacle) {
  /** Lists the faults that are simulated. */
  public enum Trigger {
    SERVICE_FAILURE,
    POWER_LOSS,
    NETWORK_LOSS
  }

  /**
   * A reason why a service stays down.
   *
   * @param cause a clause without a full stop
   * @param remedy a sentence; empty if the command says enough
   * @param command removes the cause, or shows more about it
   */
  public record Obstacle(String cause, String remedy, String command) {}

  public boolean staysDown() {
    return obstacle != null;
  }
}
