package dev.drover.rules.migration;

import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StoredRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Migrates the rules that any release has stored. It works in memory and writes nothing, so members
 * of the last release read the same log during an upgrade and after going back. Thread-safe.
 */
public final class RuleMigration {
  private record Migration(StoredRules stored, RuleFolder builtIn, MigratedRules result) {}

  /** A daemon asks for the same rules again and again, and converting a copy takes a second. */
  private static volatile @Nullable Migration last;

  private RuleMigration() {}

  /**
   * Returns rules that have the same effect in today's names. A whole copy of the rules of any
   * release becomes a policy. Mistakes remain, for the compiler to report.
   */
  public static MigratedRules migrate(StoredRules stored) {
    if (stored.isBuiltIn()) {
      return new MigratedRules(stored, List.of(), null);
    }
    RuleFolder builtIn = BuiltInRules.read();
    Migration known = last;
    if (known == null || !known.stored().equals(stored) || !known.builtIn().equals(builtIn)) {
      known = new Migration(stored, builtIn, migrate(stored, builtIn));
      last = known;
    }
    return known.result();
  }

  private static MigratedRules migrate(StoredRules stored, RuleFolder builtIn) {
    Optional<CopyConversion.Result> converted =
        stored.toFiles().containsKey(PolicyManifest.FILE_NAME)
            ? Optional.empty()
            : CopyConversion.convert(stored.ruleFiles(), builtIn);
    if (converted.isEmpty()) {
      return replaceFormerNames(stored);
    }
    MigratedRules policy = replaceFormerNames(StoredRules.ofFiles(converted.get().files()));
    return new MigratedRules(policy.rules(), policy.edits(), converted.get().copy());
  }

  /**
   * Like {@link #migrate(StoredRules)}, but a whole copy stays one. The files keep their comments
   * and layout.
   */
  public static MigratedRules replaceFormerNames(StoredRules stored) {
    UserFiles files = new UserFiles(stored);
    List<RuleEdit> edits = new ArrayList<>();
    FormerFactNames names =
        stored.stamp().map(FormerFactNames::acceptedBy).orElseGet(FormerFactNames::all);
    FactRenamer renamer = new FactRenamer(names, files.rules());
    files.rules().files().forEach(file -> files.update(renamer.rename(file, edits)));
    MovedClasses.requalify(files, edits);
    RetiredFacts.bridge(files, edits);
    ManifestMigration.migrate(files, edits);
    Map<String, String> originals = stored.toFiles();
    edits.replaceAll(edit -> edit.locateIn(originals.getOrDefault(edit.file(), "")));
    edits.sort(
        Comparator.comparing(RuleEdit::file)
            .thenComparing(RuleEdit::line)
            .thenComparing(RuleEdit::column));
    return new MigratedRules(
        edits.isEmpty() ? stored : files.toStoredRules(), List.copyOf(edits), null);
  }

  /** Returns whether the migration has added a rule, so that its user need not test it. */
  public static boolean hasAdded(RuleDescription rule) {
    return RetiredFacts.isBridgeRule(rule.name());
  }

  /** Marks a new policy as being in the names of this release. Its fingerprints identify a copy. */
  public static StoredRules stamp(StoredRules accepted) {
    String version = RuleMigration.class.getPackage().getImplementationVersion();
    return accepted.isPolicy()
        ? accepted.withStamp(Objects.requireNonNullElse(version, "not packaged"))
        : accepted;
  }

  /** Returns whether rules are a whole copy of a release before the last one. */
  public static boolean isOutdatedCopy(RuleFolder rules) {
    List<RuleDescription> copied = RuleCatalogue.of(rules).rules();
    ReleaseHistory history =
        ReleaseHistory.endingWith(RuleCatalogue.of(BuiltInRules.read()).rules());
    Release origin = history.findOrigin(copied);
    return origin.isCopiedBy(copied) && !history.since(history.previous()).contains(origin);
  }
}
