package dev.drover.model.plan;

import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.SwitchoverVerdict;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs the checks of {@code cluster verify} on the state that a decision was made for. */
@FunctionalInterface
public interface ConfigurationChecks {
  /** Has no checks. */
  ConfigurationChecks NONE = reportedFacts -> new Result(List.of(), Set.of(), Set.of());

  /**
   * Runs all checks.
   *
   * @param reportedFacts what agents, nodes and site files tell, which the state does not contain
   */
  Result run(List<Object> reportedFacts);

  /** Runs the stage {@code 9-diagnose} on some facts; empty if the rules lack that stage. */
  default Optional<List<ClusterProblem>> diagnose(List<Object> observedFacts) {
    return Optional.empty();
  }

  /** Runs that stage on the facts of a switchover; empty if no rule judges switchovers. */
  default Optional<List<SwitchoverVerdict>> judgeSwitchover(List<Object> observedFacts) {
    return Optional.empty();
  }

  /** Returns the warnings about a user's rules that have no effect in the decision. */
  default List<String> reviewRules() {
    return List.of();
  }

  /** Whether a rule of this name is known to take part in the decision. */
  default boolean hasRule(String name) {
    return false;
  }

  /** Whether it is known that none of the rules of the decision names an option. */
  default boolean isIgnoredByRules(String option) {
    return false;
  }

  /** Returns the node attributes and custom options that the rules of the decision name. */
  default Set<String> namesReadByRules() {
    return Set.of();
  }

  /** Returns checks that know the same rules of the decision, but run other checks. */
  default ConfigurationChecks runningInstead(ConfigurationChecks others) {
    ConfigurationChecks original = this;
    return new ConfigurationChecks() {
      @Override
      public Result run(List<Object> reportedFacts) {
        return others.run(reportedFacts);
      }

      @Override
      public boolean isIgnoredByRules(String option) {
        return original.isIgnoredByRules(option);
      }

      @Override
      public Set<String> namesReadByRules() {
        return original.namesReadByRules();
      }
    };
  }

  /**
   * What the checks have found.
   *
   * @param findings in no particular order
   * @param checks the ids of all checks
   * @param checksOfReports the ids of those that need what agents or nodes report
   */
  record Result(List<Finding> findings, Set<String> checks, Set<String> checksOfReports) {}
}
