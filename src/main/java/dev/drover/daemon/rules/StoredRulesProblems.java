package dev.drover.daemon.rules;

import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.ReplacedRules;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.SafetyRules;
import dev.drover.rules.source.StoredRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds where the rules that a cluster has stored do not fit the built-in rules of this release. It
 * remembers its last result, because it reads all rules. Thread-safe.
 */
public final class StoredRulesProblems {
  private Map<String, String> lastRules = Map.of();
  private List<ClusterProblem> lastProblems = List.of();

  /**
   * Returns the problems of stored rules.
   *
   * @param rules text by path; empty for the built-in rules
   */
  public synchronized List<ClusterProblem> find(Map<String, String> rules) {
    if (!rules.equals(lastRules)) {
      try {
        lastProblems =
            rules.isEmpty() ? List.of() : find(new StoredRules(rules), BuiltInRules.read());
        lastRules = rules;
      } catch (InvalidRulesException beingUpgraded) {
        // The files of the built-in rules are missing while a package replaces them.
        return List.of();
      }
    }
    return lastProblems;
  }

  private static List<ClusterProblem> find(StoredRules rules, RuleFolder builtIn) {
    List<ClusterProblem> problems = new ArrayList<>();
    Optional<Policy> policy = rules.policy();
    if (policy.isPresent()) {
      policy
          .get()
          .extend(
              builtIn,
              problem ->
                  problems.add(
                      ClusterProblem.warning(
                          ProblemId.RULES_OUTDATED,
                          ClusterProblem.CLUSTER,
                          "The cluster's policy does not fit this release: "
                              + problem.toString().replaceAll("\\s*\n\\s*", "; "),
                          RemedyKind.APPLY_POLICY.of())));
      new SafetyRules(builtIn)
          .findEntries(policy.get().manifest()).stream()
              .filter(entry -> entry.change() == PolicyManifest.Change.DISABLE)
              .map(StoredRulesProblems::ofDisabledRule)
              .forEach(problems::add);
      problems.addAll(ReplacedRules.findChanged(policy.get(), builtIn));
    } else {
      new SafetyRules(builtIn)
          .findGaps(rules.ruleFiles())
          .ifPresent(
              gaps ->
                  problems.add(
                      ClusterProblem.warning(
                          ProblemId.RULES_OUTDATED,
                          ClusterProblem.CLUSTER,
                          "The cluster's copy of the rules " + gaps.describe(),
                          RemedyKind.UPGRADE_POLICY.of())));
    }
    return List.copyOf(problems);
  }

  private static ClusterProblem ofDisabledRule(PolicyManifest.Entry entry) {
    return ClusterProblem.warning(
        ProblemId.SAFETY_RULE_DISABLED,
        ClusterProblem.CLUSTER,
        "The cluster's policy disables the safety rule `%s`, so a service may run twice"
            .formatted(entry.rule()),
        RemedyKind.RESTORE_SAFETY_RULE.of());
  }
}
