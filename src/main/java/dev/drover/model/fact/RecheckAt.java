package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * The cluster decides again at a time, even without an event. A time in the past has no effect.
 *
 * @param time seconds since 1970
 */
@ConcludedFact(from = Stage.SCORE, until = Stage.EXECUTE)
public record RecheckAt(long time) {}
