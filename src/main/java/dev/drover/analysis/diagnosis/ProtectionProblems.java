package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.ProblemSearch;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.fact.Finding;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ClusterState;
import dev.drover.verification.Verification;
import dev.drover.verification.settings.IneffectiveSettings;
import java.util.List;

/** Finds protections, and options of shipped policies, that are configured but have no effect. */
final class ProtectionProblems extends ProblemSearch {
  private static final int MAX_PROBLEMS = 20;

  ProtectionProblems(ClusterObservation observation) {
    super(observation);
  }

  List<ClusterProblem> find() {
    ClusterState state = observation.state();
    List<Finding> found =
        new IneffectiveSettings(state, observation.now(), this::isIgnoredByRules, null)
            .findAbsentProtections();
    Verification.ofFindings(found, state, observation.now()).findings().stream()
        .limit(MAX_PROBLEMS)
        .forEach(this::add);
    return problems;
  }

  /** A policy that is deployed, but fails, is a problem of its own. */
  private boolean isIgnoredByRules(String option) {
    return observation.rulesProblem() == null
        && observation.decision().checks().isIgnoredByRules(option);
  }

  private void add(Finding finding) {
    boolean isOfCluster = finding.subject().isEmpty();
    warning(
        ProblemId.PROTECTION_ABSENT,
        isOfCluster ? ClusterProblem.CLUSTER : finding.subject(),
        "In the settings of %s, %s (%s)"
            .formatted(
                isOfCluster ? "the cluster" : finding.subject(), finding.text(), finding.remedy()),
        RemedyKind.VERIFY.of());
  }
}
