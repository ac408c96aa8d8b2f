package dev.drover.cli.policy;

import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.PrintableText;
import dev.drover.format.Prose;
import dev.drover.format.ShellCommand;
import dev.drover.rules.migration.MigratedRules;
import dev.drover.rules.migration.MigratedRules.ConvertedCopy;
import dev.drover.rules.migration.RuleMigration;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.SafetyRules;
import dev.drover.rules.source.SkippedRuleFiles;
import dev.drover.rules.source.StoredRules;
import dev.drover.state.ClusterStateSnapshot;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover policy upgrade}, which makes the migration of rules permanent. */
@Command(
    name = "upgrade",
    description = {
      "Replace the names of earlier releases in a policy, or convert an edited copy of the built-in rules into a policy.",
      "Without a directory, upgrade the rules of the running cluster, save the policy and apply it.",
      "A policy in a directory is rewritten in place, and each original is kept with the suffix .orig. A copy stays as it is, and its policy is saved beside it."
    },
    footer = {
      "  drover policy upgrade",
      "  drover policy upgrade my-rules",
      "  drover policy upgrade my-rules --output-dir converted"
    })
final class PolicyUpgradeCommand implements Callable<Integer> {
  private static final int MAX_OTHER_FILES = 10_000;
  private static final int MAX_DEPTH = 8;

  @Mixin private SiteOption site = new SiteOption();
  @Mixin private RulesDeployment deployment = new RulesDeployment();

  @Option(
      names = "--output-dir",
      paramLabel = "NEW",
      description =
          "The directory to create for the policy (default: DIR-policy for a copy, or "
              + PolicyInitCommand.DEFAULT_FOLDER
              + " for the cluster's rules).")
  private @Nullable Path target;

  @Parameters(
      paramLabel = "DIR",
      arity = "0..1",
      description =
          "A policy, or a copy of the built-in rules (default: the rules of the running cluster).")
  private @Nullable Path source;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    return source == null ? upgradeCluster() : upgradeDirectory(source);
  }

  private int upgradeCluster() throws IOException, InputException {
    CommandSender sender = site.createSender();
    ClusterStateSnapshot state = PolicyCommand.fetchState(sender);
    StoredRules stored = new StoredRules(state.rules());
    if (stored.isBuiltIn()) {
      return sender.print("Nothing to convert: the cluster uses the built-in rules");
    }
    MigratedRules migrated = RuleMigration.migrate(stored);
    if (isUnchanged(migrated, "the cluster's rules")) {
      return sender.print("Nothing to convert: the cluster uses a policy with current names");
    }
    Path folder = Objects.requireNonNullElse(target, Path.of(PolicyInitCommand.DEFAULT_FOLDER));
    save(migrated, folder, Map.of());
    StoredRules policy = RuleMigration.stamp(StoredRules.ofFiles(filesOf(migrated)));
    return deployment.run(sender, site, policy, null, state);
  }

  private int upgradeDirectory(Path original) throws IOException, InputException {
    PrintWriter out = spec.commandLine().getOut();
    if (Files.notExists(original)) {
      throw new NoSuchFileException(original.toString());
    }
    SkippedRuleFiles.reject(original);
    StoredRules written = PolicyFiles.read(original);
    // Edits of the built-in rules themselves cannot be told from these.
    boolean isBuiltIn = !written.isPolicy() && Files.isSameFile(original, BuiltInRules.path());
    MigratedRules migrated =
        isBuiltIn ? RuleMigration.replaceFormerNames(written) : RuleMigration.migrate(written);
    boolean hasNoResult =
        isBuiltIn
            ? migrated.edits().isEmpty()
            : isUnchanged(migrated, original.toString()) && target == null;
    if (hasNoResult) {
      String kind = isBuiltIn ? "has the built-in rules" : "is a policy";
      out.printf("Nothing to convert: %s %s with current names%n", original, kind);
      return ExitCode.OK.number();
    }
    Path folder = original;
    if (target == null && migrated.copy() == null) {
      rewrite(original, written, migrated);
    } else {
      folder = target != null ? target : defaultTarget(original);
      if (folder.toAbsolutePath().normalize().startsWith(original.toAbsolutePath().normalize())) {
        throw new UsageException(
            "`%s` is inside `%s`%nhint: name a directory beside it with `--output-dir`"
                .formatted(folder, original));
      }
      save(migrated, folder, findOtherFiles(original, written.isPolicy()));
    }
    if (deployment.isDryRun()) {
      out.println("Nothing was changed, because this is a dry run");
    } else {
      String quoted = ShellCommand.quote(folder.toString());
      out.println("Check it: drover rules check " + quoted);
      out.println("Deploy it: drover policy apply " + quoted);
    }
    return ExitCode.OK.number();
  }

  /**
   * Returns whether the rules are a policy that needs no edit.
   *
   * @throws InvalidRulesException if they need no edit, but are neither a policy nor a copy
   */
  private static boolean isUnchanged(MigratedRules migrated, String name) {
    if (migrated.copy() != null || !migrated.edits().isEmpty()) {
      return false;
    }
    if (migrated.rules().isPolicy()) {
      return true;
    }
    int count = RuleCatalogue.of(migrated.rules().ruleFiles()).rules().size();
    throw new InvalidRulesException(
        RuleProblem.of(
            name,
            new Prose(Prose.count(count, "rule") + " and no manifest"),
            "a policy, or a copy with most of the built-in rules",
            "to add your own rules to the built-in ones, create an empty file `policy.yaml` in their directory"));
  }

  /** Returns the files to save. A converted copy has empty lines in place of its unedited rules. */
  private static Map<String, String> filesOf(MigratedRules migrated) {
    Map<String, String> files = migrated.rules().withoutStamp().toFiles();
    if (migrated.copy() != null) {
      files.replaceAll((name, text) -> text.replaceAll("\n{3,}", "\n\n").stripLeading());
    }
    return files;
  }

  private void rewrite(Path folder, StoredRules written, MigratedRules migrated)
      throws IOException {
    List<Path> originals =
        deployment.isDryRun() ? List.of() : PolicyFiles.rewrite(folder, written, migrated.rules());
    report(migrated, folder);
    for (Path original : originals) {
      spec.commandLine().getOut().println("Kept the original in " + original);
    }
  }

  private static Path defaultTarget(Path source) {
    Path named = source.normalize();
    if (named.toString().isEmpty() || named.endsWith("..")) {
      named = named.toAbsolutePath().normalize();
    }
    return named.resolveSibling(named.getFileName() + "-policy");
  }

  /**
   * Prints what the policy changes and what needs a review, and saves it unless this is a dry run.
   */
  private void save(MigratedRules migrated, Path folder, Map<String, Path> otherFiles)
      throws IOException, InputException {
    Map<String, String> files = filesOf(migrated);
    // An earlier run may have saved the policy, and then needed `--force`.
    boolean isToBeSaved = !deployment.isDryRun() && !NewDirectory.contains(folder, files);
    if (isToBeSaved && !NewDirectory.isUnused(folder)) {
      throw new UsageException(
          "`%s` already exists%nhint: name a new directory with `--output-dir`".formatted(folder));
    }
    if (isToBeSaved) {
      NewDirectory.create(folder, files, otherFiles);
    }
    report(migrated, folder);
    if (!deployment.isDryRun()) {
      spec.commandLine().getOut().println("Saved the policy in " + folder);
    }
  }

  private void report(MigratedRules migrated, Path folder) {
    PrintWriter out = spec.commandLine().getOut();
    ConvertedCopy copy = migrated.copy();
    if (copy != null) {
      out.printf(
          "Your edits of the rules of %s:%n%s",
          copy.origin(), PolicySummary.of(copy.entries(), copy.added()));
    }
    // The files of a converted copy have other lines than the user knows.
    migrated.edits().stream()
        .map(edit ->
            folder.resolve(edit.file())
                + (copy == null ? ":" + edit.line() : "")
                + ": "
                + edit.change())
        .distinct()
        .forEach(line -> out.println(PrintableText.of(line)));
    out.flush();
    printWarnings(migrated, folder);
  }

  private void printWarnings(MigratedRules migrated, Path folder) {
    PrintWriter err = spec.commandLine().getErr();
    ConvertedCopy copy = migrated.copy();
    if (copy != null) {
      for (String name : copy.changedSince()) {
        Diagnostics.warning(
            err,
            "the built-in rule `%s` has changed since %s, and your version lacks that change%nhint: compare your version with what `drover rules show` prints for that rule or its successors"
                .formatted(name, copy.origin()));
      }
    }
    if (RuleCatalogue.of(migrated.rules().ruleFiles()).rules().stream()
        .anyMatch(RuleMigration::hasAdded)) {
      Diagnostics.warning(
          err,
          "release 0.7.0 cannot load the files for retired facts\nhint: apply this policy only when all members are upgraded; the cluster's stored rules work until then");
    }
    PolicyManifest manifest =
        PolicyManifest.parse(
            filesOf(migrated).getOrDefault(PolicyManifest.FILE_NAME, ""),
            folder.resolve(PolicyManifest.FILE_NAME).toString());
    new SafetyRules(BuiltInRules.read())
        .describeRisks(manifest)
        .forEach(warning -> Diagnostics.warning(err, warning));
  }

  /** Finds the tests and other files beside rules by their paths, except hidden ones. */
  private static Map<String, Path> findOtherFiles(Path source, boolean isPolicy)
      throws IOException, InputException {
    Path root = source.toRealPath();
    List<Path> found;
    try (Stream<Path> files = Files.walk(root, MAX_DEPTH)) {
      found =
          files
              .filter(Files::isRegularFile)
              .filter(file -> !root.relativize(file).toString().matches("(?s)(.*/)?\\..*|.*\\.drl"))
              .limit(MAX_OTHER_FILES + 1L)
              .toList();
    }
    if (found.size() > MAX_OTHER_FILES) {
      throw new InputException(
          source.toString(),
          new Prose("more than " + MAX_OTHER_FILES + " files"),
          "a directory of rules and their tests");
    }
    Map<String, Path> byName = new TreeMap<>();
    for (Path file : found) {
      String name = root.relativize(file).toString();
      if (!name.equals(PolicyManifest.FILE_NAME)) {
        byName.put(name, file);
      } else if (!isPolicy) {
        byName.put("former-" + name, file);
      }
    }
    return byName;
  }
}
