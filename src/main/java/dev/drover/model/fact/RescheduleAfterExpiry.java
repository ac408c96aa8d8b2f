package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A recurring operation is scheduled again because its failure expired.
 *
 * @param result the recorded result
 */
@InternalFact(from = Stage.ASSESS)
public record RescheduleAfterExpiry(RecordedResult result) {}
