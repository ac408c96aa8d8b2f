package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.ProblemSearch;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.DefeatedRequest;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.InstanceName;
import java.util.List;

/** Finds the commands of operators that a hold defeats. */
final class HoldProblems extends ProblemSearch {
  HoldProblems(ClusterObservation observation) {
    super(observation);
  }

  List<ClusterProblem> find() {
    for (DefeatedRequest request : observation.decision().explanation().defeatedRequests()) {
      String name = InstanceName.primitiveOf(request.primitives().get(0));
      warning(
          ProblemId.REQUEST_HELD,
          request.resource(),
          request.sentence(),
          RemedyKind.ASK_WHY.of(name));
    }
    return problems;
  }
}
