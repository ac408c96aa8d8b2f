package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A failure only leads to a restart, whatever the on-fail option of the operation says.
 *
 * @param result the recorded result
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record ToleratedFailure(RecordedResult result) {}
