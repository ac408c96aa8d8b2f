package dev.drover.cli.common;

import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ShowReadiness;
import java.io.IOException;

/** Asks the leader whether every service can fail over. */
public final class ReadinessQuery {
  private ReadinessQuery() {}

  /** Returns a response that has succeeded only if the cluster is ready. */
  public static CommandResponse ask(CommandSender sender) throws IOException {
    return sender.send(new ShowReadiness(false));
  }

  /** Does the same as {@link #ask}, after the nodes have run all their examinations again. */
  public static CommandResponse askAfterExaminations(CommandSender sender) throws IOException {
    return sender.send(new ShowReadiness(true));
  }
}
