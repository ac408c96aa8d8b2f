package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A failure does not expire before the remote node concerned has been fenced.
 *
 * @param result the recorded result
 */
@FormerName("AwaitsFencing")
@InternalFact(from = Stage.ASSESS)
public record ExpiresAfterFencing(@FormerName("happened") RecordedResult result) {}
