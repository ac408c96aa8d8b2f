package dev.drover.model.status;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * States what faults would do to one service, which is an outermost resource.
 *
 * @param isRunning false if it should run, but does not
 * @param needsFailover false if the configuration leaves it no other node, even in a healthy
 *     cluster
 * @param isComplete whether all of its faults were simulated
 * @param predictions at most one for each fault; of several nodes, the one with the worst result
 * @param takeover its past on the node that would take it over; null if there is no such node
 */
public record ServiceReadiness(
    String service,
    boolean isRunning,
    boolean needsFailover,
    boolean isComplete,
    List<FaultPrediction> predictions,
    @Nullable TakeoverRecord takeover) {
  /** Creates the readiness of a service that no node would take over. */
  public ServiceReadiness(
      String service,
      boolean isRunning,
      boolean needsFailover,
      boolean isComplete,
      List<FaultPrediction> predictions) {
    this(service, isRunning, needsFailover, isComplete, predictions, null);
  }

  /**
   * Whether the service is known to be down, or to stay down after a fault that it should survive.
   */
  public boolean isAtRisk() {
    return !isRunning
        || (needsFailover && predictions.stream().anyMatch(FaultPrediction::staysDown));
  }
}
