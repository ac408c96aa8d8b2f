package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A stop failed because its agent is not installed, but no agent can have started the resource
 * either.
 *
 * @param result the recorded result of the stop
 */
@InternalFact(from = Stage.ASSESS)
public record HarmlessStopFailure(RecordedResult result) {}
