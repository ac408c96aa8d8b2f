package dev.drover.rules.check;

import dev.drover.format.ShellCommand;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.rules.compiler.SuspiciousRuleFinder;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.ReplacedRules;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.SafetyRules;
import dev.drover.rules.upgrade.CompatibilityNotices;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The warnings about rules that compile, but are probably wrong.
 *
 * @param ofDirectory the warnings about the manifest of a policy, or about a copy as a whole
 */
public record LikelyMistakes(List<RuleProblem> inRules, List<String> ofDirectory) {
  /**
   * Finds the warnings about a directory.
   *
   * @param unsaved texts that replace those of the files, by their paths below the directory
   */
  public static LikelyMistakes find(Path folder, Map<String, String> unsaved) {
    RuleFolder builtIn = BuiltInRules.read();
    RuleFolder rules = RuleFolder.readAccepted(folder, unsaved);
    return new LikelyMistakes(
        SuspiciousRuleFinder.of(builtIn).find(rules),
        Policy.read(folder, unsaved)
            .map(policy -> checkManifest(policy, builtIn))
            .orElseGet(() -> checkCopy(rules, builtIn)));
  }

  /** Returns all warnings as text. */
  public List<String> describe() {
    return Stream.concat(inRules.stream().map(RuleProblem::toString), ofDirectory.stream())
        .toList();
  }

  private static List<String> checkManifest(Policy policy, RuleFolder builtIn) {
    List<String> warnings =
        new ArrayList<>(new SafetyRules(builtIn).describeRisks(policy.manifest()));
    for (ClusterProblem changed : ReplacedRules.findChanged(policy, builtIn)) {
      warnings.add(
          "%s: %s%nhint: %s"
              .formatted(
                  policy.manifest().displayPath(), changed.cause(), changed.remedy().advice()));
    }
    warnings.addAll(CompatibilityNotices.describe(policy.manifest()));
    return warnings;
  }

  private static List<String> checkCopy(RuleFolder rules, RuleFolder builtIn) {
    if (!rules.hasAllStages()) {
      return List.of();
    }
    String folder = rules.path().toString();
    return new SafetyRules(builtIn)
        .findGaps(rules).stream()
            .map(
                gaps ->
                    "%s %s%nhint: run `drover policy upgrade %s` to convert it to a policy"
                        .formatted(folder, gaps.describe(), ShellCommand.quote(folder)))
            .toList();
  }
}
