package dev.drover.daemon.rules;

import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.rules.migration.MigratedRules;
import dev.drover.rules.migration.MigratedRules.ConvertedCopy;
import dev.drover.rules.migration.OutdatedCopy;
import dev.drover.rules.migration.ReplacedRules;
import dev.drover.rules.migration.RuleMigration;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.SafetyRules;
import dev.drover.rules.source.StoredRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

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

  private static List<ClusterProblem> find(StoredRules stored, RuleFolder builtIn) {
    MigratedRules migrated = RuleMigration.migrate(stored);
    Policy policy = migrated.rules().policy().orElse(null);
    if (policy == null) {
      return List.of(
          ClusterProblem.warning(
              ProblemId.RULES_OUTDATED,
              ClusterProblem.CLUSTER,
              "The cluster's rules have no manifest and lack most built-in rules, so a service may run twice",
              RemedyKind.APPLY_POLICY.of()));
    }
    ConvertedCopy copy = migrated.copy();
    // A copy has no manifest from which an entry could be removed.
    RemedyKind restore = copy == null ? RemedyKind.RESTORE_SAFETY_RULE : RemedyKind.UPGRADE_POLICY;
    List<ClusterProblem> problems = new ArrayList<>();
    policy.extend(builtIn, problem -> problems.add(ofMismatch(problem)));
    new SafetyRules(builtIn)
        .findEntries(policy.manifest()).stream()
            .filter(entry -> entry.change() == PolicyManifest.Change.DISABLE)
            .map(entry -> ofDisabledRule(entry, restore))
            .forEach(problems::add);
    ReplacedRules.findOutdated(policy, builtIn, copy == null ? null : copy.origin())
        .forEach(outdated -> problems.add(ofOutdatedCopy(outdated)));
    return List.copyOf(problems);
  }

  private static ClusterProblem ofMismatch(RuleProblem problem) {
    return ClusterProblem.warning(
        ProblemId.RULES_OUTDATED,
        ClusterProblem.CLUSTER,
        "The cluster's policy does not fit this release: "
            + problem.toString().replaceAll("\\s*\n\\s*", "; "),
        RemedyKind.APPLY_POLICY.of());
  }

  private static ClusterProblem ofOutdatedCopy(OutdatedCopy copy) {
    String rule = copy.own().name();
    return ClusterProblem.warning(
        ProblemId.REPLACED_RULE_CHANGED,
        ClusterProblem.CLUSTER,
        "The policy replaces the built-in rule `%s`, which an upgrade has changed".formatted(rule),
        RemedyKind.REVIEW_REPLACED_RULE.of(rule, copy.reviewMark()));
  }

  private static ClusterProblem ofDisabledRule(PolicyManifest.Entry entry, RemedyKind remedy) {
    return ClusterProblem.warning(
        ProblemId.SAFETY_RULE_DISABLED,
        ClusterProblem.CLUSTER,
        "The cluster's policy disables the safety rule `%s`, so a service may run twice"
            .formatted(entry.rule()),
        remedy.of());
  }
}
