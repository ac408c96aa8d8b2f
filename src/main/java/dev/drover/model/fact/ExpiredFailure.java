package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A result is too old to count as a failure.
 *
 * @param result the recorded result
 */
@InternalFact(from = Stage.ASSESS)
public record ExpiredFailure(RecordedResult result) {}
