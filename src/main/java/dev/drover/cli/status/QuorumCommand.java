package dev.drover.cli.status;

import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.common.OutputOption;
import dev.drover.cli.common.SiteOption;
import dev.drover.format.InputException;
import dev.drover.format.report.ClusterStatusReport.Part;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code drover quorum}. */
@Command(name = "quorum", description = "Show whether the cluster has quorum.")
public final class QuorumCommand extends CommandWithSubcommands {

  @Command(
      name = "status",
      description = "Show the leader, the votes, and which members are reachable.",
      footer = "  drover quorum status")
  int status(@Mixin SiteOption site, @Mixin OutputOption output)
      throws IOException, InputException {
    return output.isJson()
        ? StatusCommand.printJson(
            site, "/format", "/status/quorate", "/coordinator", "/votes", "/daemons")
        : StatusCommand.printPart(site, Part.QUORUM, "");
  }
}
