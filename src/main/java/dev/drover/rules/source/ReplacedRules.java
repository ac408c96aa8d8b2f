package dev.drover.rules.source;

import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the built-in rules that have changed underneath a policy's replacements. */
public final class ReplacedRules {
  /** Precedes the fingerprint of the built-in rule that the author of a replacement has seen. */
  private static final String REVIEWED = "// reviewed against ";

  private ReplacedRules() {}

  /**
   * Returns a warning for each rule that has changed since its review, or else in an upgrade.
   *
   * @param upgraded the names of the replaced rules that an upgrade has changed
   */
  public static List<ClusterProblem> findChanged(
      Policy policy, RuleFolder builtIn, Set<String> upgraded) {
    Set<String> replaced =
        policy.manifest().entries().stream()
            .filter(entry -> entry.change() == PolicyManifest.Change.REPLACE)
            .map(PolicyManifest.Entry::rule)
            .collect(Collectors.toSet());
    if (replaced.isEmpty()) {
      return List.of();
    }
    RuleCatalogue today = RuleCatalogue.of(builtIn);
    return RuleCatalogue.of(policy.ownRules()).rules().stream()
        .filter(own -> replaced.contains(own.name()))
        .flatMap(
            own -> today.find(own.name()).filter(rule -> hasChanged(rule, own, upgraded)).stream())
        .map(ReplacedRules::toProblem)
        .toList();
  }

  private static boolean hasChanged(
      RuleDescription builtIn, RuleDescription own, Set<String> upgraded) {
    return own.text().contains(REVIEWED)
        ? !own.text().contains(markOf(builtIn))
        : upgraded.contains(builtIn.name());
  }

  private static String markOf(RuleDescription builtIn) {
    return REVIEWED + RuleFingerprint.of(builtIn);
  }

  private static ClusterProblem toProblem(RuleDescription builtIn) {
    return ClusterProblem.warning(
        ProblemId.REPLACED_RULE_CHANGED,
        ClusterProblem.CLUSTER,
        "The policy replaces the built-in rule `%s`, which an upgrade has changed"
            .formatted(builtIn.name()),
        RemedyKind.REVIEW_REPLACED_RULE.of(builtIn.name(), markOf(builtIn)));
  }
}
