package dev.drover.cli.fencing;

import dev.drover.cli.agents.ResourceAgentCommands;
import dev.drover.cli.common.OutputOption;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.configuration.CleanupCommands;
import dev.drover.cli.configuration.FailCountCommand;
import dev.drover.cli.configuration.FencingLevelCommand;
import dev.drover.cli.configuration.StonithConfigurationCommands;
import dev.drover.cli.status.StatusCommand;
import dev.drover.format.InputException;
import dev.drover.format.report.ClusterStatusReport.Part;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code drover stonith}, which changes and lists fencing devices. */
@Command(
    name = "stonith",
    description = {
      "Manage and test fencing devices, and fence nodes.",
      "The subcommands `meta`, `op` and `defaults` are those of `drover resource`."
    },
    subcommands = {
      FenceConfirmCommand.class,
      StonithFenceCommand.class,
      StonithTestCommand.class,
      CleanupCommands.FailureCleanupCommand.class,
      CleanupCommands.RefreshCommand.class,
      FailCountCommand.class,
      FencingLevelCommand.class,
      ResourceAgentCommands.StonithListCommand.class,
      ResourceAgentCommands.StonithDescribeCommand.class
    })
public final class StonithCommand extends StonithConfigurationCommands {

  @Command(
      name = "history",
      description = "List which nodes were fenced, when, by which device, and what failed.",
      footer = "  drover stonith history")
  int history(@Mixin SiteOption site, @Mixin OutputOption output)
      throws IOException, InputException {
    return output.isJson()
        ? StatusCommand.printJson(site, "/format", "/fencing")
        : StatusCommand.printPart(site, Part.FENCING, "No node has been fenced.");
  }
}
