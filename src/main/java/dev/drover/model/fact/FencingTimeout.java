package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * States how long a fencing device may take. If rules conclude several, the longest timeout counts.
 *
 * @param millis the timeout in milliseconds, above 0
 */
@ConcludedFact(from = Stage.EXECUTE, until = Stage.EXECUTE)
public record FencingTimeout(long millis) {}
