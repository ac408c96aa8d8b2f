package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A failed examination is listed among the problems of {@code drover status}.
 *
 * @param examination the failed examination
 */
@ConcludedFact(from = Stage.EXECUTE, until = Stage.EXECUTE)
public record ExaminationProblem(FailedExamination examination) {}
