package dev.drover.cli.archive;

import dev.drover.change.ConfigurationCheckpoints;
import dev.drover.change.ConfigurationClient;
import dev.drover.change.FailedCommandException;
import dev.drover.change.ShownConfiguration;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.PolicySupport;
import dev.drover.cli.common.SiteOption;
import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.protocol.OperatorRequest.ExportState;
import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.daemon.command.client.CommandClient.CommandSession;
import dev.drover.format.InputException;
import dev.drover.format.ShellCommand;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.Secrets;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.StoredRules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code drover cluster restore}, which gives a cluster the content of a backup. */
@Command(
    name = "restore",
    description = {
      "Restore the configuration, overrides and rules of a backup to a running cluster.",
      "The cluster may be new. The changes are printed first. Until all are applied, the cluster is in maintenance mode, so that nothing starts in the wrong place."
    },
    footer = "  drover cluster restore --dry-run validators.tar.gz")
public final class RestoreCommand implements Callable<Integer> {
  @Mixin private SiteOption site = new SiteOption();

  @Option(names = "--dry-run", description = "Only print what would change.")
  private boolean isDryRun;

  @Option(
      names = "--force",
      description = "Accept agents that are not installed, and unknown parameters.")
  private boolean isForced;

  @Parameters(paramLabel = "FILE", description = "An archive that `drover cluster backup` created.")
  private Path file = Path.of("");

  @Override
  public Integer call() throws IOException, InputException {
    ClusterBackup saved = ClusterBackup.parse(TextArchive.read(file), file.toString());
    CommandSender sender = site.createSender();
    ClusterBackup backup = withAdaptedPolicy(saved, sender);
    try (CommandSession session = sender.openSession()) {
      CommandResponse exported = session.send(new ExportState());
      ClusterBackup present = BackupCommand.parse(exported);
      RestorePlan plan = RestorePlan.create(present, backup, exported.result().nodes());
      sender.print(describe(plan, present, backup, session));
      if (plan.isEmpty()) {
        return ExitCode.OK.number();
      }
      if (plan.hasNewRules()) {
        PolicySupport.require(new StoredRules(backup.rules()), sender);
      }
      ConfigurationCheckpoints checkpoints =
          ConfigurationCheckpoints.of(site.readOperatorSite().cluster(), System.getenv());
      ClusterRestoration restoration =
          new ClusterRestoration(
              new ConfigurationClient(session, checkpoints, isForced, true, sender::warn),
              backup,
              plan);
      if (plan.hasNewConfiguration()) {
        warnAboutMasks(new ShownConfiguration(0, backup.configuration()).configuration(), sender);
        sender.print(FailedCommandException.requireSuccess(restoration.preview()));
      }
      return isDryRun ? ExitCode.OK.number() : sender.print(restoration.run(present));
    }
  }

  private static void warnAboutMasks(Configuration configuration, CommandSender sender) {
    ConfigurationSettings.list(configuration).stream()
        .filter(setting -> Secrets.isMasked(setting.name(), setting.value()))
        .forEach(
            setting ->
                sender.warn(
                    "the backup has the mask `%s` in `%s` of `%s`%nhint: set the real value after the restore"
                        .formatted(Secrets.MASK, setting.name(), setting.owner().name())));
  }

  private static String describe(
      RestorePlan plan, ClusterBackup present, ClusterBackup backup, CommandSession session)
      throws IOException, InputException {
    StringBuilder text = new StringBuilder();
    if (plan.hasNewConfiguration()) {
      List<String> differences =
          new ShownConfiguration(0, present.configuration())
              .differences(new ShownConfiguration(0, backup.configuration()), session::send);
      appendSection(
          text,
          "Configuration:",
          differences.isEmpty() ? List.of("only comments differ") : differences);
    }
    appendSection(
        text,
        "Overrides:",
        plan.overrides().stream().map(ConfigurationOverride::describe).toList());
    if (plan.hasNewRules()) {
      appendSection(
          text,
          "Rules:",
          List.of(
              backup.rules().isEmpty()
                  ? "the built-in rules"
                  : backup.rules().size() + " files from the backup"));
    }
    if (plan.isEmpty()) {
      text.append("The cluster already matches the backup.\n");
    }
    for (String ticket : backup.grantedTickets()) {
      if (!present.grantedTickets().contains(ticket)) {
        appendSection(
            text,
            "The ticket %s was granted. If no other cluster has it now:".formatted(ticket),
            List.of("$ drover ticket grant " + ShellCommand.quote(ticket)));
      }
    }
    return text.toString();
  }

  /** Appends a title and indented lines, unless there are none. */
  private static void appendSection(StringBuilder text, String title, List<String> lines) {
    if (!lines.isEmpty()) {
      text.append(title).append('\n');
      lines.forEach(line -> text.append("  ").append(line).append('\n'));
    }
  }

  /** The policy in the backup of another release may name rules that no longer exist. */
  private static ClusterBackup withAdaptedPolicy(ClusterBackup backup, CommandSender sender) {
    return new StoredRules(backup.rules())
        .policy()
        .map(
            policy ->
                policy.adaptTo(
                    BuiltInRules.read(),
                    problem -> sender.warn("the policy is restored with a correction: " + problem)))
        .map(
            policy ->
                new ClusterBackup(
                    backup.configuration(),
                    backup.overrides(),
                    StoredRules.of(policy).entries(),
                    backup.grantedTickets()))
        .orElse(backup);
  }
}
