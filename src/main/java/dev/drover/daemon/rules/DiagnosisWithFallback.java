package dev.drover.daemon.rules;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.source.StageNames;
import dev.drover.state.ClusterStateSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Runs the rules that find the problems of {@code status}. The built-in ones take over if the
 * cluster's rules lack that stage, fail, or take too long. Thread-safe.
 */
public final class DiagnosisWithFallback {
  private static final Duration TIME_LIMIT = Duration.ofSeconds(3);

  private final TransitionPlanner builtInPlanner;
  private @Nullable ConfigurationChecks builtIn;

  /** Rules that are not run again, because each try would cost a thread or the memory. */
  private Map<String, String> abandonedFiles = Map.of();

  private String lastError = "";

  public DiagnosisWithFallback(TransitionPlanner builtInPlanner) {
    this.builtInPlanner = builtInPlanner;
  }

  /**
   * Returns the problems that follow from some facts.
   *
   * @param files the cluster's rules: text by path; empty for the built-in ones
   * @param rules the checks of a decision by these rules
   */
  public synchronized List<ClusterProblem> diagnose(
      Map<String, String> files, ConfigurationChecks rules, List<Object> facts) {
    if (files.keySet().stream().noneMatch(path -> path.contains(StageNames.DIAGNOSE))) {
      return rules.diagnose(facts).orElseGet(() -> diagnoseByBuiltInRules(facts));
    }
    if (!files.equals(abandonedFiles)) {
      try {
        return DecisionTimeLimit.decide(() -> rules.diagnose(facts), TIME_LIMIT)
            .orElseGet(() -> diagnoseByBuiltInRules(facts));
      } catch (RuntimeException | StackOverflowError | OutOfMemoryError error) {
        lastError = String.valueOf(error.getMessage()).replaceAll("\\s*\n\\s*", "; ");
        if (RulesWithFallback.hasCause(error, TimeoutException.class)
            || RulesWithFallback.hasCause(error, OutOfMemoryError.class)) {
          abandonedFiles = files;
        }
      }
    }
    List<ClusterProblem> problems = new ArrayList<>(diagnoseByBuiltInRules(facts));
    problems.add(
        ClusterProblem.error(
            ProblemId.RULES_FAILED,
            ClusterProblem.CLUSTER,
            "The cluster's rules for problems fail, so the built-in ones are used: " + lastError,
            RemedyKind.APPLY_POLICY.of()));
    return problems;
  }

  private List<ClusterProblem> diagnoseByBuiltInRules(List<Object> facts) {
    if (builtIn == null) {
      // Any decision leads to the rules, and that about an empty cluster is the quickest.
      ClusterState empty =
          new ClusterState(Configuration.EMPTY, ClusterStateSnapshot.empty().status());
      builtIn = builtInPlanner.plan(empty, Instant.EPOCH).decision().checks();
    }
    return builtIn.diagnose(facts).orElse(List.of());
  }
}
