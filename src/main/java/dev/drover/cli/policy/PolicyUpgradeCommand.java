package dev.drover.cli.policy;

import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.format.ShellCommand;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.SafetyRules;
import dev.drover.rules.source.SkippedRuleFiles;
import dev.drover.rules.source.StoredRules;
import dev.drover.rules.upgrade.CopyConversion;
import dev.drover.state.ClusterStateSnapshot;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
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

/** Implements {@code drover policy upgrade}, which converts a whole copy into a policy. */
@Command(
    name = "upgrade",
    description = {
      "Convert an edited copy of the built-in rules into a policy, which keeps your edits and follows upgrades.",
      "Without a directory, convert the rules of the running cluster, save the policy and apply it.",
      "With a directory, only save the policy. The directory itself stays as it is."
    },
    footer = {"  drover policy upgrade", "  drover policy upgrade my-rules --output-dir converted"})
final class PolicyUpgradeCommand implements Callable<Integer> {
  private static final int MAX_OTHER_FILES = 10_000;
  private static final int MAX_DEPTH = 8;

  @Mixin private SiteOption site = new SiteOption();
  @Mixin private RulesDeployment deployment = new RulesDeployment();

  @Option(
      names = "--output-dir",
      paramLabel = "NEW",
      description =
          "The directory to create for the policy (default: DIR-policy, or "
              + PolicyInitCommand.DEFAULT_FOLDER
              + " for the cluster's rules).")
  private @Nullable Path target;

  @Parameters(
      paramLabel = "DIR",
      arity = "0..1",
      description = "A copy of the built-in rules (default: the rules of the running cluster).")
  private @Nullable Path copy;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    return copy == null ? upgradeCluster() : upgradeDirectory(copy);
  }

  private int upgradeCluster() throws IOException, InputException {
    CommandSender sender = site.createSender();
    ClusterStateSnapshot state = PolicyCommand.fetchState(sender);
    StoredRules stored = new StoredRules(state.rules());
    if (stored.isBuiltIn() || stored.isPolicy()) {
      return sender.print(
          "Nothing to convert: the cluster uses "
              + (stored.isPolicy() ? "a policy" : "the built-in rules"));
    }
    CopyConversion.Result result = CopyConversion.convert(stored.ruleFiles(), BuiltInRules.read());
    StoredRules policy = StoredRules.ofFiles(result.files());
    save(
        result,
        Objects.requireNonNullElse(target, Path.of(PolicyInitCommand.DEFAULT_FOLDER)),
        Map.of());
    return deployment.run(sender, policy, state.rulesIndex(), () -> {});
  }

  private int upgradeDirectory(Path source) throws IOException, InputException {
    PrintWriter out = spec.commandLine().getOut();
    SkippedRuleFiles.reject(source);
    if (Policy.isAt(source)) {
      out.println("Nothing to convert: " + source + " is a policy");
      return ExitCode.OK.number();
    }
    CopyConversion.Result result =
        CopyConversion.convert(RuleFolder.readWholeCopy(source), BuiltInRules.read());
    Path folder = target != null ? target : defaultTarget(source);
    if (folder.toAbsolutePath().normalize().startsWith(source.toAbsolutePath().normalize())) {
      throw new UsageException(
          "`%s` is inside the copy%nhint: name a directory beside it with `--output-dir`"
              .formatted(folder));
    }
    save(result, folder, findOtherFiles(source));
    if (!deployment.isDryRun()) {
      String quoted = ShellCommand.quote(folder.toString());
      out.println("Check it: drover rules check " + quoted);
      out.println("Deploy it: drover policy apply " + quoted);
    }
    return ExitCode.OK.number();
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
  private void save(CopyConversion.Result result, Path folder, Map<String, Path> otherFiles)
      throws IOException, InputException {
    // An earlier run may have saved the policy, and then needed `--force`.
    boolean isToBeSaved = !deployment.isDryRun() && !NewDirectory.contains(folder, result.files());
    if (isToBeSaved && !NewDirectory.isUnused(folder)) {
      throw new UsageException(
          "`%s` already exists%nhint: name a new directory with `--output-dir`".formatted(folder));
    }
    PrintWriter out = spec.commandLine().getOut();
    out.printf(
        "Your edits of the rules of %s:%n%s",
        result.origin(), PolicySummary.of(result.entries(), result.added()));
    out.flush();
    printWarnings(result, folder);
    if (isToBeSaved) {
      NewDirectory.create(folder, result.files(), otherFiles);
    }
    if (!deployment.isDryRun()) {
      out.println("Saved the policy in " + folder);
    }
  }

  private void printWarnings(CopyConversion.Result result, Path folder) {
    PrintWriter err = spec.commandLine().getErr();
    for (String name : result.changedSince()) {
      Diagnostics.warning(
          err,
          "the built-in rule `%s` has changed since %s, and your version lacks that change%nhint: compare your version with `drover rules show %s`"
              .formatted(name, result.origin(), ShellCommand.quote(name)));
    }
    PolicyManifest manifest =
        PolicyManifest.parse(
            PolicyManifest.write(result.entries()),
            folder.resolve(PolicyManifest.FILE_NAME).toString());
    new SafetyRules(BuiltInRules.read())
        .describeRisks(manifest)
        .forEach(warning -> Diagnostics.warning(err, warning));
  }

  /** Finds the tests and other files of a copy by their relative paths, except hidden ones. */
  private static Map<String, Path> findOtherFiles(Path source) throws IOException, InputException {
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
      byName.put(name.equals(PolicyManifest.FILE_NAME) ? "former-" + name : name, file);
    }
    return byName;
  }
}
