package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A recurring operation is scheduled again because its failure expired.
 *
 * @param result the recorded result
 */
@FormerName("Reschedule")
@InternalFact(from = Stage.ASSESS)
public record RescheduleAfterExpiry(@FormerName("happened") RecordedResult result) {}
