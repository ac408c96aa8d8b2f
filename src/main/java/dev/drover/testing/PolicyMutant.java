package dev.drover.testing;

import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.StageNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rules of a policy without one of its changes.
 *
 * @param change the position and name of what is left out
 */
record PolicyMutant(String change, RuleFolder rules) {
  /**
   * Returns a mutant for each change that a scenario could notice. A built-in rule that the policy
   * replaces or disables comes back, since it is the difference from it that needs a test.
   *
   * @param policy the rules that decide, including the built-in ones
   * @param own those that the user has written
   */
  static List<PolicyMutant> allOf(
      RuleFolder policy, List<RuleDescription> own, RuleFolder builtIn) {
    RuleCatalogue active = RuleCatalogue.of(policy);
    List<PolicyMutant> mutants = new ArrayList<>();
    for (RuleDescription rule : own) {
      if (!rule.stage().equals(StageNames.DIAGNOSE)) {
        String change =
            "%s:%d: %s".formatted(policy.displayPath(rule.file()), rule.line(), rule.name());
        mutants.add(new PolicyMutant(change, undo(rule.name(), policy, builtIn)));
      }
    }
    for (RuleDescription rule : RuleCatalogue.of(builtIn).rules()) {
      if (!StageNames.onlyReports(rule.stage()) && active.find(rule.name()).isEmpty()) {
        String change =
            "%s: disable: %s"
                .formatted(policy.path().resolve(PolicyManifest.FILE_NAME), rule.name());
        mutants.add(new PolicyMutant(change, undo(rule.name(), policy, builtIn)));
      }
    }
    return mutants;
  }

  /** Removes the policy's rule of a name, and restores the built-in one. */
  private static RuleFolder undo(String name, RuleFolder policy, RuleFolder builtIn) {
    Set<String> kept =
        RuleCatalogue.of(policy).rules().stream()
            .filter(rule -> !rule.isFromPolicy())
            .map(RuleDescription::name)
            .collect(Collectors.toSet());
    List<RuleFile> files = new ArrayList<>();
    for (RuleFile file : policy.files()) {
      files.add(
          builtIn
              .findFile(file.name())
              .map(original ->
                  RuleCatalogue.withoutRules(
                      original, rule -> !kept.contains(rule) && !rule.equals(name)))
              .orElseGet(() -> RuleCatalogue.withoutRules(file, name::equals)));
    }
    return new RuleFolder(policy.path(), List.copyOf(files));
  }
}
