package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A result that is still in effect was recorded with other parameters than the configured ones.
 *
 * @param resource the resource's id
 * @param result the recorded result
 */
@InternalFact(from = Stage.ACT)
public record ComparedWithConfiguration(@InstanceId String resource, RecordedResult result) {}
