package dev.drover.cli.migration;

import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.common.SiteOption;
import dev.drover.format.InputException;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.FinishMigration;
import dev.drover.setup.pacemaker.MigratingCluster;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code drover migrate}, the parent of the steps of a migration. */
@Command(
    name = "migrate",
    description = "Take over a running Pacemaker cluster, or hand it back.",
    subcommands = {PrepareCommand.class, ImportCommand.class, BackCommand.class})
public final class MigrateCommand extends CommandWithSubcommands {
  @Command(
      name = "finish",
      description = {
        "End the maintenance of a migration, so that Drover manages the services.",
        "This is refused until Pacemaker and Corosync are stopped and masked on every node that is not confirmed off, and if a service would be started, stopped, moved, promoted or demoted."
      },
      footer = "  drover migrate finish")
  int finish(
      @Mixin SiteOption site,
      @Option(
              names = "--force",
              description = "Accept the actions of the preview. Pacemaker must still be stopped.")
          boolean isForced,
      @Option(
              names = {"--dry-run", "--simulate"},
              description = "Run the checks and show the preview, but change nothing.")
          boolean isSimulation)
      throws IOException, InputException {
    CommandSender sender = site.createSender();
    try (MigratingCluster cluster = new MigratingCluster(sender.openSession())) {
      CommandResponse response =
          MigratingCluster.poll(
              () -> cluster.session().send(new FinishMigration(isForced, isSimulation)),
              each -> each.exitCode() != FinishMigration.BUSY);
      return sender.print(response);
    }
  }
}
