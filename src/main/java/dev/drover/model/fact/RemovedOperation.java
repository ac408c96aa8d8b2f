package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A recorded recurring operation is disabled or no longer configured.
 *
 * @param resource the resource's id
 * @param result the recorded result
 */
@InternalFact(from = Stage.ACT)
public record RemovedOperation(@InstanceId String resource, RecordedResult result) {}
