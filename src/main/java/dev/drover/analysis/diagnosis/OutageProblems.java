package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.state.EligibilityRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the instances that run, but do not serve. An agent says so in an examination, or in an
 * attribute, which also works in a maintenance and without a leader.
 */
final class OutageProblems {
  private static final String ATTRIBUTE_PREFIX = "outage-";

  private OutageProblems() {}

  static boolean isOutage(ClusterProblem problem) {
    return problem.id().equals(ProblemId.RESOURCE_NOT_SERVING.text());
  }

  /**
   * Returns the outages, with the step that ends each.
   *
   * @param ofExaminations all problems that examinations have found
   * @param others the remaining problems, which say what would give the cluster a leader
   */
  static List<ClusterProblem> find(
      ClusterObservation observation,
      List<ClusterProblem> ofExaminations,
      List<ClusterProblem> others) {
    List<ClusterProblem> found = new ArrayList<>();
    InstanceProgress.findAll(
            ATTRIBUTE_PREFIX, observation.state(), observation.decision().assessment())
        .forEach(report -> found.add(toProblem(report)));
    List<String> reported = found.stream().map(ClusterProblem::subject).toList();
    ofExaminations.stream()
        .filter(each -> isOutage(each) && !reported.contains(each.subject()))
        .forEach(found::add);
    return found.stream().map(each -> withRemedy(each, observation, others)).toList();
  }

  private static ClusterProblem toProblem(InstanceProgress report) {
    return ClusterProblem.error(
        ProblemId.RESOURCE_NOT_SERVING,
        report.primitive(),
        "%s runs on %s, but does not serve: %s"
            .formatted(report.primitive(), report.node(), report.text()),
        RemedyKind.REMOVE_CAUSE.of(report.primitive()));
  }

  /** A primary with a record waits for a standby. Only a leader can record the end of that. */
  private static ClusterProblem withRemedy(
      ClusterProblem outage, ClusterObservation observation, List<ClusterProblem> others) {
    if (!EligibilityRecord.of(observation.overrides(), outage.subject()).exists()) {
      return outage;
    }
    Remedy remedy = RemedyKind.CONTINUE_ALONE.of(outage.subject());
    String cause = outage.cause();
    if (observation.leader() == null) {
      cause += ". It cannot continue alone while the cluster has no leader";
      remedy =
          others.stream()
              .map(ClusterProblem::remedy)
              .filter(each -> each.words().contains("confirm"))
              .findFirst()
              .orElse(Remedy.NONE);
    }
    return ClusterProblem.error(ProblemId.RESOURCE_NOT_SERVING, outage.subject(), cause, remedy);
  }
}
