package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A recurring operation found in a history is cancelled.
 *
 * @param resource the resource's id
 * @param result the recorded result
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record CancelRecordedOperation(
    @InstanceId String resource, RecordedResult result, String reason) {}
