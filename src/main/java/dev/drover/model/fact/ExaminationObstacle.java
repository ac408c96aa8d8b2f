package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A failed examination counts against readiness, and refuses a switchover to its node. It changes
 * no action.
 *
 * @param examination the failed examination
 */
@ConcludedFact(from = Stage.EXECUTE, until = Stage.EXECUTE)
public record ExaminationObstacle(FailedExamination examination) {}
