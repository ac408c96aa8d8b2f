package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A running recurring operation is scheduled again with new parameters.
 *
 * @param resource the resource's id
 * @param result the recorded result
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record RescheduleRecurring(@InstanceId String resource, RecordedResult result) {}
