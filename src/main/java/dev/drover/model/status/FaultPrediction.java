package dev.drover.model.status;

import dev.drover.model.fact.ClusterProblem;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * States what one fault would do to a service.
 *
 * @param node the node on which the fault happens
 * @param nodes where the service would run, or be promoted; empty if it stays down
 * @param downtime the simulated time from the detection of the fault to the end of the recovery
 * @param obstacle why the service would stay down, with a clause as its cause; null if it would not
 */
public record FaultPrediction(
    Trigger trigger,
    String node,
    List<String> nodes,
    Duration downtime,
    @Nullable ClusterProblem obstacle) {
  /** Lists the faults that are simulated. */
  public enum Trigger {
    SERVICE_FAILURE,
    POWER_LOSS,
    NETWORK_LOSS
  }

  public boolean staysDown() {
    return obstacle != null;
  }
}
