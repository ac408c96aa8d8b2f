package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A result is not a success. Unlike a {@link ClassifiedResult}, this fact outlasts its expiry.
 *
 * @param result the recorded result
 */
@InternalFact(from = Stage.ASSESS)
public record FailedResult(RecordedResult result) {}
