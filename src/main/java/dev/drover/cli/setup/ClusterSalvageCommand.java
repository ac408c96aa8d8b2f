package dev.drover.cli.setup;

import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.protocol.OperatorRequest.SalvageLog;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code drover cluster salvage}. */
@Command(
    name = "salvage",
    description = {
      "Let the only member of a cluster continue from the readable part of its damaged log.",
      "The damaged files are kept, and all resources are probed again. In a pair, use `drover stonith confirm` instead."
    },
    footer = "  drover cluster salvage --accept-data-loss")
final class ClusterSalvageCommand implements Callable<Integer> {
  @Mixin private SiteOption site = new SiteOption();

  @Option(
      names = "--accept-data-loss",
      description = "Required: accept that the changes after the damage are lost.")
  private boolean acceptsDataLoss;

  @Override
  public Integer call() throws IOException, InputException {
    if (!acceptsDataLoss) {
      throw new UsageException(
          "missing required option `--accept-data-loss`\nhint: add it to continue without the changes that cannot be read");
    }
    return site.createSender().sendAction(new SalvageLog());
  }
}
