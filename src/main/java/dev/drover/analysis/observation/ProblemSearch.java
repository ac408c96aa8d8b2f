package dev.drover.analysis.observation;

import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import java.util.ArrayList;
import java.util.List;

/** Collects the problems of one kind that an observation shows. Each search runs once. */
public abstract class ProblemSearch {
  public final ClusterObservation observation;
  public final List<ClusterProblem> problems = new ArrayList<>();

  public ProblemSearch(ClusterObservation observation) {
    this.observation = observation;
  }

  public void error(ProblemId id, String subject, String cause, Remedy remedy) {
    problems.add(ClusterProblem.error(id, subject, cause, remedy));
  }

  public void warning(ProblemId id, String subject, String cause, Remedy remedy) {
    problems.add(ClusterProblem.warning(id, subject, cause, remedy));
  }
}
