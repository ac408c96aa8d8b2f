package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * States how the cluster responds to a failed result.
 *
 * @param result the recorded result
 * @param onFail the response
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.ASSESS)
public record FailureResponse(RecordedResult result, OnFail onFail) {}
