package dev.drover.cli.fencing;

import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.protocol.OperatorRequest.ConfirmPoweredOff;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code drover fence confirm} and {@code drover stonith confirm}. */
@Command(
    name = "confirm",
    description = {
      "Confirm that a node is powered off, so that its resources can start on other nodes.",
      "If the node still runs, services may become active twice, so the command is rejected while its machine answers on the network. `drover fence confirm` is the same command."
    },
    footer = "  drover stonith confirm --it-is-off node2")
final class FenceConfirmCommand implements Callable<Integer> {
  @Mixin private SiteOption site = new SiteOption();

  @Option(
      names = "--it-is-off",
      description = "Required: confirm that you have checked that the node is off.")
  private boolean isConfirmed;

  @Option(
      names = "--accept-data-loss",
      description =
          "Only for a cluster of two members: let the other member continue, even if this node may have been the leader without it. Changes that only this node knows are lost, including where resources ran.")
  private boolean acceptsDataLoss;

  @Option(
      names = "--force",
      description =
          "Accept the confirmation although the machine answers. Check first that no service of the cluster runs there. A node whose daemon is reachable is still rejected.")
  private boolean isForced;

  @Parameters(paramLabel = "NODE", description = "The name of the node.")
  private String node = "";

  @Override
  public Integer call() throws IOException, InputException {
    if (!isConfirmed) {
      // In pcs, `--force` only skips a question. Its users must not keep it out of habit.
      throw new UsageException(
          "missing required option `--it-is-off`%nhint: check that `%s` is off, and %s"
              .formatted(
                  node,
                  isForced
                      ? "use `--it-is-off` instead of `--force`, which accepts a machine that still answers"
                      : "add `--it-is-off`"));
    }
    return site.createSender().sendAction(new ConfirmPoweredOff(node, acceptsDataLoss, isForced));
  }
}
