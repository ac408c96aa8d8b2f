package dev.drover.change;

import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ForecastSummary;
import java.time.Duration;

/** Says when and how often a guarded command is judged again. */
public final class ForecastRetry {
  public static final int MAX_ATTEMPTS = 5;

  /** Lets a concurrent change be committed before the next forecast. */
  public static final Duration DELAY = Duration.ofMillis(200);

  private ForecastRetry() {}

  /** Whether the leader has rejected a change because its forecast no longer holds. */
  public static boolean isOutdated(CommandResponse response) {
    return !response.succeeded() && ForecastSummary.in(response).isPresent();
  }
}
