package dev.drover.analysis.switchover;

import dev.drover.model.config.ClientEndpoint;
import java.time.Duration;

/**
 * Says whether the nodes get an answer from a service.
 *
 * @param duration for how long the requests of the others have had this result
 */
public record EndpointAnswer(ClientEndpoint endpoint, Result result, Duration duration) {
  /** Lists the results of the requests. */
  public enum Result {
    /** A node that does not run the service has had an answer. */
    ANSWERS_OTHERS,
    /** Only the node that runs the service has had an answer. */
    ANSWERS_LOCALLY,
    /** No node has had an answer. */
    SILENT,
    /** No other node could ask. */
    UNKNOWN,
    /** The first requests have not ended. */
    PENDING;

    /** Whether other nodes have asked in vain. */
    public boolean isSilence() {
      return this == ANSWERS_LOCALLY || this == SILENT;
    }
  }
}
