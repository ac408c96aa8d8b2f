package dev.drover.daemon.rules;

import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.rules.migration.RuleMigration;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.StoredRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs the built-in checks in place of {@link IsolatedChecks}, for commands that must not wait.
 *
 * @param stored the cluster's rules; the findings of built-in checks that they lack are left out
 */
record BuiltInChecks(ConfigurationChecks builtIn, StoredRules stored)
    implements ConfigurationChecks {
  @Override
  public Result run(List<Object> reportedFacts) {
    StoredRules migrated = RuleMigration.migrate(stored).rules();
    RuleCatalogue inUse =
        RuleCatalogue.of(
            migrated
                .policy()
                .map(policy -> policy.extend(BuiltInRules.read(), tolerated -> {}))
                .orElseGet(migrated::ruleFiles));
    Set<String> kept =
        inUse.rules().stream()
            .filter(rule -> !rule.isFromPolicy())
            .flatMap(rule -> rule.checkIds().stream())
            .collect(Collectors.toSet());
    Result result = builtIn.run(reportedFacts);
    Set<String> known = new HashSet<>(inUse.checkIds());
    known.addAll(result.checks());
    // A suppression of a check that has not run is neither invalid nor unused.
    Set<String> incomplete = new HashSet<>(known);
    incomplete.removeIf(id -> kept.contains(id) && result.checks().contains(id));
    incomplete.addAll(result.checksOfReports());
    return new Result(
        result.findings().stream().filter(finding -> kept.contains(finding.check())).toList(),
        known,
        incomplete);
  }
}
