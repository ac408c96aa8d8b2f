package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A failure is handled as with {@code on-fail: restart}, whatever that option of the operation
 * says. The failure still counts, and can ban the resource from its node.
 *
 * @param result the recorded result
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record ToleratedFailure(RecordedResult result) {}
