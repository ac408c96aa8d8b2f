package dev.drover.cli.fencing;

import dev.drover.change.Polling;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.OutageGuard;
import dev.drover.cli.common.Seconds;
import dev.drover.cli.common.SiteOption;
import dev.drover.controller.transition.RequestedFencing;
import dev.drover.format.InputException;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.FenceNode;
import dev.drover.protocol.OperatorRequest.ShowFencingResult;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code drover stonith fence}. */
@Command(
    name = "fence",
    description = "Fence a node without stopping its resources first, and wait for the result.",
    footer = "  drover stonith fence node2")
final class StonithFenceCommand implements Callable<Integer> {
  @Mixin private SiteOption site = new SiteOption();

  @Option(names = "--force", description = "Fence the node even if the others lose quorum.")
  private boolean isForced;

  @Option(
      names = "--safe",
      description = "Reject the command if a running service would be down afterwards.")
  private boolean isSafe;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = Seconds.class,
      description = "How long to wait (default: 10min).")
  private int timeoutSeconds = 600;

  @Parameters(paramLabel = "NODE", description = "The name of the node.")
  private String node = "";

  private CommandResponse response = CommandResponse.ok("");

  @Override
  public Integer call() throws IOException, InputException {
    CommandSender sender = site.createSender();
    FenceNode command = new FenceNode(node, isForced);
    response =
        new OutageGuard(sender.err(), isSafe).send(command, sender::send, site.access().timer());
    if (response.succeeded()
        && !Polling.await(
            site.access().timer(), Duration.ofSeconds(timeoutSeconds), () -> fetchResult(sender))) {
      String text =
          "%s is not known to be fenced: %s%nhint: the cluster keeps trying; to withdraw the request, run `drover attribute unset --transient %1$s '%s'`"
              .formatted(node, response.text(), RequestedFencing.ATTRIBUTE);
      response = CommandResponse.of(ExitCode.TIMED_OUT.number(), text);
    }
    return sender.print(response);
  }

  /** Connects again each time, because the fenced node may be the one that answered. */
  private boolean fetchResult(CommandSender sender) {
    try {
      response = sender.send(new ShowFencingResult(node));
    } catch (IOException unreachable) {
      response = CommandResponse.of(CommandResponse.UNAVAILABLE, unreachable.getMessage());
    }
    return response.exitCode() != CommandResponse.UNAVAILABLE;
  }
}
