package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A failure is recovered by restarting more than the failed resource.
 *
 * @param result the recorded result
 */
@InternalFact(from = Stage.ASSESS)
public record NeedsWiderRecovery(RecordedResult result) {}
