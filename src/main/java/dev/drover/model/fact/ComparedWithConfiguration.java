package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A recorded result is compared with the current configuration.
 *
 * @param resource the resource's id
 * @param result the recorded result
 */
@FormerName("CheckedRecord")
@InternalFact(from = Stage.ACT)
public record ComparedWithConfiguration(
    String resource, @FormerName("happened") RecordedResult result) {}
