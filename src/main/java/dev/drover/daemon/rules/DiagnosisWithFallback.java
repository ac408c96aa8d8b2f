package dev.drover.daemon.rules;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.fact.SwitchoverVerdict;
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
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the rules that find the problems of {@code status}, and judge switchovers. The built-in ones
 * take over if the cluster's rules lack that stage, fail, or take too long. Thread-safe.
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
    Optional<List<ClusterProblem>> found = tryRules(files, rules, checks -> checks.diagnose(facts));
    if (found.isPresent()) {
      return found.get();
    }
    List<ClusterProblem> problems =
        new ArrayList<>(runBuiltInRules(checks -> checks.diagnose(facts)));
    problems.add(
        ClusterProblem.error(
            ProblemId.RULES_FAILED,
            ClusterProblem.CLUSTER,
            "The cluster's rules for problems fail, so the built-in ones are used: " + lastError,
            RemedyKind.APPLY_POLICY.of()));
    return problems;
  }

  /** Returns the verdicts on a switchover. The parameters are those of {@link #diagnose}. */
  public synchronized List<SwitchoverVerdict> judgeSwitchover(
      Map<String, String> files, ConfigurationChecks rules, List<Object> facts) {
    Query<SwitchoverVerdict> query = checks -> checks.judgeSwitchover(facts);
    return tryRules(files, rules, query).orElseGet(() -> runBuiltInRules(query));
  }

  /** Returns the conclusions of some rules; empty if they do not cover the subject. */
  private interface Query<T> extends Function<ConfigurationChecks, Optional<List<T>>> {}

  /** Returns the conclusions; empty if the cluster's rules fail. */
  private <T> Optional<List<T>> tryRules(
      Map<String, String> files, ConfigurationChecks rules, Query<T> query) {
    if (files.keySet().stream().noneMatch(path -> path.contains(StageNames.DIAGNOSE))) {
      return query.apply(rules).or(() -> Optional.of(runBuiltInRules(query)));
    }
    if (!files.equals(abandonedFiles)) {
      try {
        return DecisionTimeLimit.decide(() -> query.apply(rules), TIME_LIMIT)
            .or(() -> Optional.of(runBuiltInRules(query)));
      } catch (RuntimeException | StackOverflowError | OutOfMemoryError error) {
        lastError = String.valueOf(error.getMessage()).replaceAll("\\s*\n\\s*", "; ");
        if (RulesWithFallback.hasCause(error, TimeoutException.class)
            || RulesWithFallback.hasCause(error, OutOfMemoryError.class)) {
          abandonedFiles = files;
        }
      }
    }
    return Optional.empty();
  }

  private <T> List<T> runBuiltInRules(Query<T> query) {
    if (builtIn == null) {
      // Any decision leads to the rules, and that about an empty cluster is the quickest.
      ClusterState empty =
          new ClusterState(Configuration.EMPTY, ClusterStateSnapshot.empty().status());
      builtIn = builtInPlanner.plan(empty, Instant.EPOCH).decision().checks();
    }
    return query.apply(builtIn).orElse(List.of());
  }
}
