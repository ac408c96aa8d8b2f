package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.ClusterObservation.OtherNode;
import dev.drover.analysis.signer.DatabaseProblems;
import dev.drover.analysis.signer.HandoverProblems;
import dev.drover.analysis.signer.KeyProblems;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.Instability;
import dev.drover.verification.RepeatedFindings;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what is wrong with a cluster. */
public final class ClusterProblemFinder {
  private ClusterProblemFinder() {}

  /** Returns the problems: first what does not work now, then what may have consequences later. */
  public static List<ClusterProblem> find(ClusterObservation observation) {
    String node = observation.replication().node();
    if (observation.replication().isLeaving()
        && observation.leader() == null
        && observation.otherNodes().stream().allMatch(OtherNode::isMissing)) {
      // All else that this member knows may be outdated, and no other node must be confirmed off.
      return List.of(
          ClusterProblem.error(
              ProblemId.NODE_CHANGING,
              node,
              "%s was being removed, and reaches no other node: they reject it if its removal is complete"
                  .formatted(node),
              RemedyKind.DISABLE_REMOVED_NODE.of(node)));
    }
    ConcludedProblems concluded = new ConcludedProblems(observation);
    var eligibility = new EligibilityProblems(observation.state(), observation.decision());
    List<InstanceProgress> progress =
        InstanceProgress.findAll(observation.state(), observation.decision().assessment());
    List<ClusterProblem> ofLeadership = new LeadershipProblems(observation).find();
    List<ClusterProblem> ofExaminations = findOfExaminations(observation);
    List<ClusterProblem> others =
        Stream.of(
                ofLeadership,
                new MembershipProblems(observation).find(),
                concluded.ofNodes(),
                new SafetyGateProblems(observation).find(),
                new DefaultMonitorProblems(observation).find(),
                new ForeignStartProblems(observation).find(),
                new KeyProblems(observation).find(),
                new DatabaseProblems(observation).find(),
                new HandoverProblems(observation).find(),
                concluded.ofResources().stream().map(eligibility::explain).toList(),
                eligibility.findSingleCopies(),
                progress.stream().map(InstanceProgress::toProblem).toList(),
                new HoldProblems(observation).find(),
                new ProtectionProblems(observation).find(),
                ofExaminations.stream().filter(each -> !OutageProblems.isOutage(each)).toList(),
                Instability.findAll(observation.state().status(), observation.now()).stream()
                    .map(ClusterProblemFinder::toProblem)
                    .toList(),
                observation.otherProblems())
            .flatMap(List::stream)
            .flatMap(problem -> withoutRejectedConfirmation(problem, ofLeadership).stream())
            .map(problem -> withoutReplacedRemedy(problem, progress))
            .toList();
    return Stream.concat(
            OutageProblems.find(observation, ofExaminations, others).stream(), others.stream())
        .sorted(Comparator.comparing(ClusterProblem::severity))
        .toList();
  }

  private static List<ClusterProblem> findOfExaminations(ClusterObservation observation) {
    Configuration configuration = observation.state().configuration();
    return observation.decision().assessment().examinations().problems().stream()
        .filter(each -> !RepeatedFindings.isSuppressed(each, configuration, observation.now()))
        .toList();
  }

  /**
   * A member whose state may be outdated fences nobody, and rejects a confirmation that accepts no
   * loss. The problem of its leadership has the command that works.
   */
  private static Optional<ClusterProblem> withoutRejectedConfirmation(
      ClusterProblem problem, List<ClusterProblem> ofLeadership) {
    RemedyKind kind = problem.remedy().kind();
    boolean isRejected =
        kind.confirmsPowerOff()
            && !kind.acceptsDataLoss()
            && ofLeadership.stream().anyMatch(each -> each.remedy().kind().acceptsDataLoss());
    if (!isRejected) {
      return Optional.of(problem);
    }
    return problem.id().equals(ProblemId.FENCING_PENDING.text())
        ? Optional.empty()
        : Optional.of(withoutRemedy(problem));
  }

  private static ClusterProblem withoutRemedy(ClusterProblem problem) {
    return new ClusterProblem(
        problem.id(), problem.severity(), problem.subject(), problem.cause(), Remedy.NONE);
  }

  private static ClusterProblem withoutReplacedRemedy(
      ClusterProblem problem, List<InstanceProgress> progress) {
    boolean isReplaced =
        progress.stream()
            .anyMatch(each ->
                each.primitive().equals(problem.subject()) && each.replaces(problem.remedy()));
    return isReplaced ? withoutRemedy(problem) : problem;
  }

  private static ClusterProblem toProblem(Instability found) {

    return ClusterProblem.error(
        ProblemId.RESOURCE_UNSTABLE,
        found.resource(),
        found.text(),
        RemedyKind.ASK_WHY.of(found.resource()));
  }
}
