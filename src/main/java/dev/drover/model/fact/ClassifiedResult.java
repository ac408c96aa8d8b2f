package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * States whether a recorded result is pending, a success or a kind of failure. The built-in rules
 * do not classify an expected exit code 7 (not running), a cancelled operation, or a result for
 * which {@code changesState()} is false. An expired failure has no such fact either, unless its
 * outcome is {@code NOT_INSTALLED}.
 *
 * @param result the recorded result
 * @param outcome the classification
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.ASSESS)
public record ClassifiedResult(RecordedResult result, Outcome outcome) {
  /** Classifies a recorded result. */
  public enum Outcome {
    /** The operation is still running. */
    PENDING,
    /** The result counts as a success. */
    SUCCESS,
    /** A restart may recover from this failure. */
    FAILURE,
    /** The resource cannot run on this node. */
    HARD_FAILURE,
    /** The resource cannot run on any node. */
    FATAL_FAILURE,
    /** The agent is not installed on this node. */
    NOT_INSTALLED,
    /**
     * A probe could not run, for example because the agent is missing. The resource counts as
     * stopped on that node, and is banned from it.
     */
    UNRUNNABLE_PROBE
  }

  /** Whether the outcome is any kind of failure. */
  public boolean isFailure() {
    return switch (outcome) {
      case FAILURE, HARD_FAILURE, FATAL_FAILURE, NOT_INSTALLED -> true;
      case PENDING, SUCCESS, UNRUNNABLE_PROBE -> false;
    };
  }
}
