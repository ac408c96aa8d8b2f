package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * States how long an operation waits before its first run.
 *
 * @param operation the operation
 * @param millis the delay in milliseconds, 0 or more
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record StartDelay(Operation operation, long millis) {}
