package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A failure does not expire before the remote node concerned has been fenced.
 *
 * @param result the recorded result
 */
@InternalFact(from = Stage.ASSESS)
public record ExpiresAfterFencing(RecordedResult result) {}
