package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.ClusterObservation.OtherNode;
import dev.drover.explanation.WaitingService;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.InstanceName;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Begins an explanation with a trouble that no decision knows, such as a silent daemon or a missing
 * leader. The words are those of the problem in {@code status}.
 */
public final class ObservedTrouble {
  private static final Set<String> OF_INSTANCES =
      Set.of(ProblemId.RESOURCE_NOT_SERVING.text(), ProblemId.OPERATION_OVERDUE.text());

  private final ClusterObservation observation;
  private final ClusterAssessment assessment;
  private final List<ClusterProblem> problems;
  private final boolean isDecided;

  /**
   * Finds the problems of a cluster.
   *
   * @param isDecided whether a leader, or the survivor of a pair, acts on the decision
   */
  public ObservedTrouble(ClusterObservation observation, boolean isDecided) {
    this.observation = observation;
    this.assessment = observation.decision().assessment();
    this.problems =
        ClusterProblemFinder.find(observation).stream().map(observation.hosts()::applyTo).toList();
    this.isDecided = isDecided;
  }

  /** Returns an explanation that begins with the trouble of its subject, if that has any. */
  public SubjectExplanation addTo(SubjectExplanation explanation) {
    String subject = explanation.subject();
    if (explanation.goal() == SubjectExplanation.Effect.RUN_RESOURCES) {
      return findSilence(subject)
          .map(silence -> explanation.withOnlySentence(silence.cause() + ".", silence.remedy()))
          .orElse(explanation);
    }
    WaitingService service = WaitingService.of(subject, assessment);
    return explainSilence(explanation, service)
        .or(() -> explainWait(explanation, service))
        .or(() -> explainInstance(explanation))
        .orElse(explanation);
  }

  private Optional<SubjectExplanation> explainSilence(
      SubjectExplanation explanation, WaitingService service) {
    return service.nodes().stream()
        .flatMap(node -> findSilence(node).stream())
        .findFirst()
        .map(silence ->
            explanation.withOnlySentence(
                "The state of %s on %s is unknown: %s."
                    .formatted(explanation.subject(), silence.subject(), silence.cause()),
                silence.remedy()));
  }

  /** Finds the problem of a node that says nothing, and is not lost yet. */
  private Optional<ClusterProblem> findSilence(String node) {
    boolean isAwaited =
        observation.otherNodes().stream()
            .anyMatch(other -> other.name().equals(node) && other.awaitedReturn() != null);
    return find(isAwaited ? ProblemId.NODE_UNREACHABLE : ProblemId.NODE_SILENT, node);
  }

  private Optional<ClusterProblem> find(ProblemId id, String subject) {
    return problems.stream()
        .filter(problem -> problem.id().equals(id.text()) && problem.subject().equals(subject))
        .findFirst();
  }

  private Optional<SubjectExplanation> explainWait(
      SubjectExplanation explanation, WaitingService service) {
    Optional<ClusterProblem> wait =
        isDecided
            ? find(ProblemId.STATE_NOT_STORED, ClusterProblem.CLUSTER)
            : new LeadershipProblems(observation).find().stream().reduce((first, last) -> last);
    List<String> missing =
        observation.expectedNodes().stream()
            .filter(other -> other.isMissing() && !other.isWorkerNode())
            .map(OtherNode::name)
            .toList();
    return wait.filter(problem -> service.isWanted())
        .map(observation.hosts()::applyTo)
        .map(problem ->
            explanation.withOnlySentence(
                service.describeWait(missing, problem.cause()), problem.remedy()));
  }

  private Optional<SubjectExplanation> explainInstance(SubjectExplanation explanation) {
    List<String> primitives =
        assessment.primitivesNamed(explanation.subject()).stream()
            .map(ResourceAssessment::baseName)
            .toList();
    return problems.stream()
        .filter(problem -> OF_INSTANCES.contains(problem.id()))
        .filter(problem -> primitives.contains(InstanceName.primitiveOf(problem.subject())))
        .findFirst()
        .map(problem -> explanation.precededBy(problem.cause() + ".", remedyOf(problem)));
  }

  /** The command of one remedy would only repeat the question. */
  private static Remedy remedyOf(ClusterProblem problem) {
    return problem.remedy().kind() == RemedyKind.REMOVE_CAUSE ? Remedy.NONE : problem.remedy();
  }
}
