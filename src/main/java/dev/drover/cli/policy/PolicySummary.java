package dev.drover.cli.policy;

import dev.drover.format.PrintableText;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.rules.migration.MigratedRules;
import dev.drover.rules.migration.MigratedRules.ConvertedCopy;
import dev.drover.rules.migration.RuleMigration;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.PolicyManifest.Entry;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.StoredRules;
import dev.drover.state.PolicyRevision;
import java.util.List;
import java.util.Optional;

/** Describes how a user's rules differ from the built-in ones. */
final class PolicySummary {
  /** The version of the JSON output. */
  static final int FORMAT = 1;

  private PolicySummary() {}

  /** Returns a revision with the kind and the files of its rules as JSON. */
  static String toJson(PolicyRevision revision) {
    StoredRules rules = new StoredRules(revision.files()).withoutStamp();
    String ownKind = rules.isPolicy() ? "policy" : "copy";
    return JsonObjectWriter.toDocument(
        FORMAT,
        json -> {
          json.writeText("kind", rules.isBuiltIn() ? "built-in" : ownKind);
          RevisionReport.writeMembers(json, revision);
          json.writeTexts("files", rules.toFiles());
        });
  }

  /** Describes the rules that a cluster has stored, and names their revision. */
  static String of(PolicyRevision revision) {
    String rules = of(new StoredRules(revision.files()).withoutStamp());
    return "%s%nRevision %s".formatted(rules.stripTrailing(), RevisionReport.describe(revision));
  }

  /** Describes the rules that a cluster has stored. */
  static String of(StoredRules rules) {
    if (rules.isBuiltIn()) {
      return "The cluster uses the built-in rules.";
    }
    MigratedRules migrated = RuleMigration.migrate(rules);
    ConvertedCopy copy = migrated.copy();
    if (copy != null) {
      return "The cluster uses a copy of the rules of %s, whose edits extend the built-in rules:\n%sTo convert it to a policy: drover policy upgrade"
          .formatted(copy.origin(), of(copy.entries(), copy.added()));
    }
    Optional<Policy> policy = migrated.rules().policy();
    if (policy.isEmpty()) {
      return "The cluster uses %s in place of the built-in rules."
          .formatted(RulesCommand.describeCount(RuleCatalogue.of(rules.ruleFiles()).rules()));
    }
    String advice =
        migrated.edits().isEmpty()
            ? ""
            : "To replace its names of earlier releases: drover policy upgrade";
    return "The cluster uses a policy, which extends the built-in rules:\n"
        + of(policy.get())
        + advice;
  }

  /** Returns a line for each rule that a policy adds, replaces or disables. */
  static String of(Policy policy) {
    List<Entry> entries = policy.manifest().entries();
    List<String> named = entries.stream().map(Entry::rule).toList();
    return of(
        entries,
        RuleCatalogue.of(policy.ownRules()).rules().stream()
            .filter(rule -> !named.contains(rule.name()))
            .map(RuleDescription::name)
            .toList());
  }

  /** Returns a line for each entry of a manifest, and each added rule. */
  static String of(List<Entry> entries, List<String> added) {
    StringBuilder text = new StringBuilder();
    added.forEach(name -> text.append("  added: ").append(name).append('\n'));
    entries.forEach(entry -> text.append("  ").append(entry.describe()).append('\n'));
    return text.isEmpty() ? "  no changes\n" : PrintableText.of(text.toString());
  }
}
