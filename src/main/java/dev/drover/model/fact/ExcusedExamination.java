package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A failed examination is no fault, so the built-in rules conclude nothing else from it.
 *
 * @param examination the failed examination
 * @param reason why it is none, as {@code drover status --full} shows it
 */
@ConcludedFact(from = Stage.EXECUTE, until = Stage.EXECUTE)
public record ExcusedExamination(FailedExamination examination, String reason) {}
