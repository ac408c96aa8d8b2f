package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * States after how many seconds a primitive's failures on a node expire.
 *
 * @param resource the resource's base name
 * @param node the node's id
 * @param seconds the timeout in seconds
 */
@InternalFact(from = Stage.ASSESS)
public record FailureTimeout(String resource, String node, long seconds) {
  /** Creates a timeout from milliseconds, which are rounded up to whole seconds. */
  public static FailureTimeout ofMillis(String resource, String node, long millis) {
    return new FailureTimeout(resource, node, -Math.floorDiv(-millis, 1000));
  }

  /**
   * Whether the timeout has passed since a failure. It never passes if the time is unknown.
   *
   * @param failedAt the time of the failure in seconds since 1970; 0 if unknown
   * @param now the present time in seconds since 1970
   */
  public boolean hasPassed(long failedAt, long now) {
    return failedAt > 0 && now - failedAt >= seconds;
  }
}
