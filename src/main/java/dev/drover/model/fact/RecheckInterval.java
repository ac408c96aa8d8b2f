package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * States after how long the cluster decides again without an event. If rules conclude several, the
 * shortest interval counts.
 *
 * @param millis the interval in milliseconds, above 0
 */
@ConcludedFact(from = Stage.EXECUTE, until = Stage.EXECUTE)
public record RecheckInterval(long millis) {}
