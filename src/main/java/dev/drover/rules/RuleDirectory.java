package dev.drover.rules;

import dev.drover.format.ShellCommand;
import dev.drover.rules.compiler.NestingLimit;
import dev.drover.rules.migration.RuleEdit;
import dev.drover.rules.migration.RuleMigration;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StoredRules;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Reads the rules in a directory that a user names. They must have today's names. A whole copy of
 * this or the last release runs as it is written, and an older one as the policy that it amounts
 * to.
 */
public final class RuleDirectory {
  /** One command corrects all former names, so a few examples are enough. */
  private static final int MAX_FORMER_NAMES = 20;

  private RuleDirectory() {}

  /**
   * Reads the rules that decide, without compiling them.
   *
   * @throws InvalidRulesException if the directory or a file in it cannot be used
   */
  public static RuleFolder read(Path folder) {
    return read(folder, Map.of());
  }

  /** Like {@link #read(Path)}, with the texts that an editor has not saved yet. */
  public static RuleFolder read(Path folder, Map<String, String> unsaved) {
    return load(folder, unsaved, Function.identity());
  }

  /** Like {@link #read(Path, Map)}, but tolerates a manifest that does not fit the rules. */
  public static RuleFolder readLeniently(Path folder, Map<String, String> unsaved) {
    return convertIfOutdated(RuleFolder.readAccepted(folder, unsaved));
  }

  /**
   * Reads and compiles rules. Former names are only searched if that fails, because each of them
   * makes it fail, and the search takes long.
   */
  static <T> T load(Path folder, Map<String, String> unsaved, Function<RuleFolder, T> compile) {
    try {
      return compile.apply(convertIfOutdated(RuleFolder.read(folder, unsaved)));
    } catch (InvalidRulesException invalid) {
      rejectFormerNames(folder, readFilesOrThrow(folder, unsaved, invalid));
      throw invalid;
    }
  }

  private static StoredRules readFilesOrThrow(
      Path folder, Map<String, String> unsaved, InvalidRulesException invalid) {
    try {
      return readFiles(folder, unsaved);
    } catch (InvalidRulesException unreadable) {
      throw invalid;
    }
  }

  private static StoredRules readFiles(Path folder, Map<String, String> unsaved) {
    return Policy.read(folder, unsaved)
        .map(StoredRules::of)
        .orElseGet(
            () -> new StoredRules(RuleFolder.readFiles(folder).withTexts(unsaved).textsByName()));
  }

  /**
   * Returns the files of a directory as a cluster is to store them.
   *
   * @throws InvalidRulesException if they have a former name, or are nested too deeply
   */
  public static StoredRules accept(Path folder, StoredRules files) {
    NestingLimit.check(
        new RuleFolder(folder, List.of()).withTexts(files.ruleFiles().textsByName()));
    rejectFormerNames(folder, files);
    return RuleMigration.stamp(files);
  }

  private static void rejectFormerNames(Path folder, StoredRules files) {
    List<RuleEdit> edits = RuleMigration.replaceFormerNames(files).edits();
    int count = Math.min(edits.size(), MAX_FORMER_NAMES);
    String hint =
        "run `drover policy upgrade %s` to update the names of earlier releases"
            .formatted(ShellCommand.quote(folder.toString()));
    List<RuleProblem> problems = new ArrayList<>();
    for (RuleEdit edit : edits.subList(0, count)) {
      problems.add(
          new RuleProblem(
              folder.resolve(edit.file()).toString(),
              edit.line(),
              edit.column(),
              null,
              edit.found(),
              edit.expected(),
              problems.size() == count - 1 ? hint : null));
    }
    InvalidRulesException.throwIfAny(problems);
  }

  private static RuleFolder convertIfOutdated(RuleFolder rules) {
    Path folder = rules.path();
    if (folder.equals(BuiltInRules.path())
        || !rules.hasAllStages()
        || Policy.isAt(folder)
        || !RuleMigration.isOutdatedCopy(rules)) {
      return rules;
    }
    StoredRules copy = new StoredRules(rules.textsByName());
    rejectFormerNames(folder, copy);
    Policy policy = RuleMigration.migrate(copy).rules().policy().orElseThrow();
    RuleFolder own = new RuleFolder(folder, List.of()).withTexts(policy.ownRules().textsByName());
    return new Policy(policy.manifest(), own).extend(BuiltInRules.read(), tolerated -> {});
  }
}
