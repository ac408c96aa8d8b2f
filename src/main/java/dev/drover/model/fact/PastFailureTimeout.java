package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A result is older than its resource's failure timeout.
 *
 * @param result the recorded result
 */
@InternalFact(from = Stage.ASSESS)
public record PastFailureTimeout(RecordedResult result) {}
