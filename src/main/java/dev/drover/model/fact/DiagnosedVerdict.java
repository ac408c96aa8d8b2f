package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;

/**
 * How a failure is reported.
 *
 * @param failure the failure
 * @param id the kind of problem
 * @param severity how bad it is
 * @param opening the words before the text of the failure
 * @param remedy what to do, unless fencing recovers the resource
 */
@InternalFact(from = Stage.DIAGNOSE)
public record DiagnosedVerdict(
    ObservedFailure failure,
    ProblemId id,
    ClusterProblem.Severity severity,
    String opening,
    Remedy remedy) {}
