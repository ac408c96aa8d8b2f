package dev.drover.cli.policy;

import dev.drover.change.ClusterBackup;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.OutputOption;
import dev.drover.cli.common.PolicyParts;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.cli.simulation.PolicyDiffCommand;
import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.format.ShellCommand;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.protocol.OperatorRequest.ExportState;
import dev.drover.rules.RuleDirectory;
import dev.drover.rules.migration.RuleMigration;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.SkippedRuleFiles;
import dev.drover.rules.source.StoredRules;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.PolicyHistory;
import dev.drover.state.PolicyRevision;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code drover policy}, which creates policies and manages the rules of a running
 * cluster.
 */
@Command(
    name = "policy",
    description = "Create a policy of your own rules, and deploy it.",
    subcommands = {
      PolicyDiffCommand.class,
      PolicyHistoryCommand.class,
      PolicyInitCommand.class,
      PolicyRollbackCommand.class,
      PolicyUpgradeCommand.class
    })
public final class PolicyCommand extends CommandWithSubcommands {
  private static final int MAX_FILES = 1000;

  @Command(
      name = "apply",
      description = {
        "Replace the rules of a running cluster.",
        "The command first tries the same faults under the current and the new rules, as `explore --against` does, and prints the worst differences. `--built-in` does that only with `--dry-run`.",
        "The leader tests the new rules, and every member loads them. If a member rejects them or is unreachable, nothing changes."
      },
      footer = {
        "  drover policy apply my-rules",
        "  drover policy apply --message=ticket-42 my-rules",
        "  drover policy apply --built-in"
      })
  int apply(
      @Mixin SiteOption site,
      @Option(names = "--built-in", description = "Restore the built-in rules.") boolean shipped,
      @Option(names = "--if-changed", description = "Do nothing if the cluster has these rules.")
          boolean skipsSame,
      @Mixin RulesDeployment deployment,
      @Mixin OutputOption output,
      @Parameters(
              paramLabel = "DIR",
              arity = "0..1",
              description = "A policy, or an edited copy of the built-in rules.")
          Path folder)
      throws IOException, InputException {
    if (shipped == (folder != null)) {
      throw new UsageException("expected either a directory of rules or `--built-in`");
    }
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    StoredRules rules = folder == null ? new StoredRules(Map.of()) : readRules(folder);
    CommandSender sender = site.createSender(output.isJson() ? err : out, err);
    boolean isSame =
        (skipsSame || output.isJson()) && rules.withoutStamp().equals(fetchRules(sender));
    boolean isSkipped = isSame && skipsSame;
    int exitCode =
        isSkipped
            ? sender.print("The rules do not change.")
            : deployment.run(sender, site, rules, folder);
    if (output.isJson()) {
      boolean isApplied = exitCode == ExitCode.OK.number() && !isSkipped && !deployment.isDryRun();
      out.print(
          JsonObjectWriter.toDocument(
              PolicySummary.FORMAT,
              json -> {
                json.writeBoolean("changed", !isSame);
                json.writeBoolean("applied", isApplied);
                json.writeText("revision", PolicyRevision.fingerprintOf(rules.entries()));
              }));
      out.flush();
    }
    return exitCode;
  }

  private StoredRules readRules(Path folder) throws IOException {
    PolicyParts.reject(folder);
    SkippedRuleFiles.reject(folder);
    Optional<Policy> policy = Policy.read(folder);
    return RuleDirectory.accept(
        folder,
        policy.isPresent() ? StoredRules.of(policy.get()) : new StoredRules(readRuleFiles(folder)));
  }

  @Command(
      name = "show",
      description =
          "Print which rules a running cluster uses, and how they differ from the built-in ones.",
      footer = "  drover policy show")
  int show(@Mixin SiteOption site, @Mixin OutputOption output) throws IOException, InputException {
    CommandSender sender = site.createSender();
    PolicyRevision revision = PolicyHistory.of(fetchState(sender)).current();
    return sender.print(
        output.isJson() ? PolicySummary.toJson(revision) : PolicySummary.of(revision));
  }

  @Command(
      name = "export",
      description = "Save the rules of a running cluster in a new directory, as they were applied.",
      footer = "  drover policy export current-rules")
  int export(
      @Mixin SiteOption site,
      @Parameters(paramLabel = "DIR", description = "The directory to create.") Path folder)
      throws IOException, InputException {
    CommandSender sender = site.createSender();
    StoredRules rules = fetchRules(sender);
    Map<String, String> files =
        rules.isBuiltIn()
            ? Map.of(PolicyManifest.FILE_NAME, PolicyManifest.write(List.of()))
            : rules.toFiles();
    NewDirectory.create(folder, files, Map.of());
    if (!RuleMigration.replaceFormerNames(rules).edits().isEmpty()) {
      sender.warn(
          "the rules have names of an earlier release, which `drover policy apply` rejects%nhint: run `drover policy upgrade %s` to update them"
              .formatted(ShellCommand.quote(folder.toString())));
    }
    return sender.print("Saved " + Prose.count(files.size(), "file") + " in " + folder);
  }

  /** Asks the leader for the cluster's rules, as the user wrote them. */
  private static StoredRules fetchRules(CommandSender sender) throws IOException {
    return new StoredRules(fetchState(sender).rules()).withoutStamp();
  }

  /** Asks the leader for the state that contains the cluster's rules. */
  static ClusterStateSnapshot fetchState(CommandSender sender) throws IOException {
    return ClusterBackup.snapshotIn(sender.send(new ExportState()));
  }

  private Map<String, String> readRuleFiles(Path folder) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
      List<Path> rules =
          paths
              .filter(Files::isRegularFile)
              .filter(file -> file.toString().endsWith(".drl"))
              .limit(MAX_FILES + 1L)
              .toList();
      if (rules.size() > MAX_FILES) {
        throw new UsageException("`%s` has more than %d rule files".formatted(folder, MAX_FILES));
      }
      for (Path file : rules) {
        files.put(
            folder.relativize(file).toString(), Files.readString(file, StandardCharsets.UTF_8));
      }
    }
    if (files.isEmpty()) {
      throw new UsageException("found no `*.drl` files in `" + folder + "`");
    }
    return files;
  }
}
