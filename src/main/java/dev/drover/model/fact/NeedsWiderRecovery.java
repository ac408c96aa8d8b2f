package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A failure is recovered by restarting more than the failed resource.
 *
 * @param result the recorded result
 */
@FormerName("RecoversElsewhere")
@InternalFact(from = Stage.ASSESS)
public record NeedsWiderRecovery(@FormerName("happened") RecordedResult result) {}
