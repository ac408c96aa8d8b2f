package dev.drover.cli.policy;

import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.RuleWarnings;
import dev.drover.cli.common.SiteOption;
import dev.drover.controller.protocol.ClusterMessage;
import dev.drover.controller.protocol.OperatorRequest.ApplyRules;
import dev.drover.controller.protocol.OperatorRequest.PreviewRules;
import dev.drover.format.InputException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Implements {@code drover policy}, which replaces the rules of a running cluster. */
@Command(name = "policy", description = "Deploy rules to a running cluster.")
public final class PolicyCommand extends CommandWithSubcommands {
  private static final int MAX_FILES = 1000;

  @Command(
      name = "apply",
      description = {
        "Replace the rules of a running cluster.",
        "The command first prints which decisions change, both now and after a node failure.",
        "Every member tests the new rules. If a member rejects them or is unreachable, nothing changes."
      },
      footerHeading = "%nExamples:%n",
      footer = {"  drover policy apply my-rules", "  drover policy apply --built-in"})
  int apply(
      @Mixin SiteOption site,
      @Option(
              names = {"--built-in", "--shipped"},
              description = "Restore the built-in rules.")
          boolean shipped,
      @Option(
              names = "--skip-missing",
              description =
                  "Continue without unreachable members. A member that rejects the rules later keeps its current rules.")
          boolean skipMissing,
      @Option(names = "--dry-run", description = "Only print which decisions change.")
          boolean isDryRun,
      @Option(
              names = "--force",
              description = "Apply the rules even if services stop or fencing changes.")
          boolean isForced,
      @Parameters(
              paramLabel = "DIR",
              arity = "0..1",
              description = "A directory of rules, such as an edited copy of rules/.")
          Path folder)
      throws IOException, InputException {
    if (shipped == (folder != null)) {
      throw new ParameterException(
          spec.subcommands().get("apply"), "expected either a directory of rules or `--built-in`");
    }
    Map<String, String> files = shipped ? Map.of() : readRuleFiles(folder);
    CommandSender sender = site.createSender();
    int previewExitCode = preview(sender, files, isForced || isDryRun, isDryRun);
    if (previewExitCode != ExitCode.OK.number() && (isDryRun || !isForced)) {
      return previewExitCode;
    }
    if (!shipped) {
      RuleWarnings.print(folder, spec.commandLine().getErr());
    }
    if (isDryRun) {
      return ExitCode.OK.number();
    }
    long index =
        CommandSender.requireCommitted(sender.send(new ApplyRules(files, -1, skipMissing))).index();
    PrintWriter out = spec.commandLine().getOut();
    String members = skipMissing ? "all reachable members" : "all members";
    out.println(members + " use these rules as of index " + index);
    return ExitCode.OK.number();
  }

  /** Prints which decisions the rules change, unless the leader is too old to know. */
  private static int preview(
      CommandSender sender, Map<String, String> files, boolean isForced, boolean isRequired)
      throws IOException {
    ClusterMessage.CommandResponse response = sender.send(new PreviewRules(files, isForced));
    return response.result().isUnknownCommand() && !isRequired
        ? ExitCode.OK.number()
        : sender.print(response);
  }

  private Map<String, String> readRuleFiles(Path folder) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(folder)) {
      List<Path> rules =
          paths
              .filter(Files::isRegularFile)
              .filter(file -> file.toString().endsWith(".drl"))
              .limit(MAX_FILES + 1L)
              .toList();
      if (rules.size() > MAX_FILES) {
        throw new ParameterException(
            spec.commandLine(), "`%s` has more than %d rule files".formatted(folder, MAX_FILES));
      }
      for (Path file : rules) {
        files.put(
            folder.relativize(file).toString(), Files.readString(file, StandardCharsets.UTF_8));
      }
    }
    if (files.isEmpty()) {
      throw new ParameterException(
          spec.subcommands().get("apply"), "found no `*.drl` files in `" + folder + "`");
    }
    return files;
  }
}
