package dev.drover.daemon.diagnosis;

import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import java.util.ArrayList;
import java.util.List;

/** Collects the problems of one kind that an observation shows. Each search runs once. */
abstract class ProblemSearch {
  final ClusterObservation observation;
  final List<ClusterProblem> problems = new ArrayList<>();

  ProblemSearch(ClusterObservation observation) {
    this.observation = observation;
  }

  void error(ProblemId id, String subject, String cause, Remedy remedy) {
    problems.add(ClusterProblem.error(id, subject, cause, remedy));
  }

  void warning(ProblemId id, String subject, String cause, Remedy remedy) {
    problems.add(ClusterProblem.warning(id, subject, cause, remedy));
  }
}
