package dev.drover.rules.check;

import dev.drover.format.ShellCommand;
import dev.drover.rules.RuleDirectory;
import dev.drover.rules.compiler.SuspiciousRuleFinder;
import dev.drover.rules.migration.OutdatedCopy;
import dev.drover.rules.migration.ReplacedRules;
import dev.drover.rules.migration.RuleMigration;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.SafetyRules;
import dev.drover.rules.source.StoredRules;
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
    RuleFolder rules = RuleDirectory.readLeniently(folder, unsaved);
    return new LikelyMistakes(
        SuspiciousRuleFinder.of(builtIn).find(rules),
        Policy.read(folder, unsaved)
            .map(policy -> checkManifest(policy, builtIn))
            .orElseGet(
                () -> checkCopy(RuleFolder.readWholeCopy(folder).withTexts(unsaved), builtIn)));
  }

  /** Returns all warnings as text. */
  public List<String> describe() {
    return Stream.concat(inRules.stream().map(RuleProblem::toString), ofDirectory.stream())
        .toList();
  }

  private static List<String> checkManifest(Policy policy, RuleFolder builtIn) {
    List<String> warnings =
        new ArrayList<>(new SafetyRules(builtIn).describeRisks(policy.manifest()));
    for (OutdatedCopy copy : ReplacedRules.findOutdated(policy, builtIn, null)) {
      warnings.add(
          "%s:%d: %shint: carry the change over if you need it; then put the comment `%s` inside your rule, in place of an earlier one"
              .formatted(
                  policy.ownRules().displayPath(copy.own().file()),
                  copy.own().line(),
                  copy.describeChange(),
                  copy.reviewMark()));
    }
    return warnings;
  }

  /** Warns of each safety rule that was deleted from a whole copy. */
  private static List<String> checkCopy(RuleFolder copy, RuleFolder builtIn) {
    if (!copy.hasAllStages()) {
      return List.of();
    }
    StoredRules converted = RuleMigration.migrate(new StoredRules(copy.textsByName())).rules();
    return converted.policy().stream()
        .flatMap(policy -> new SafetyRules(builtIn).findEntries(policy.manifest()).stream())
        .filter(entry -> entry.change() == PolicyManifest.Change.DISABLE)
        .map(entry ->
            "%s lacks the safety rule `%s`, so a service may run twice%nhint: add the rule that `drover rules show %s` prints"
                .formatted(copy.path(), entry.rule(), ShellCommand.quote(entry.rule())))
        .toList();
  }
}
