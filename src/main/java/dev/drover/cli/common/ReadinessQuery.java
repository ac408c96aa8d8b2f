package dev.drover.cli.common;

import dev.drover.change.FailedCommandException;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ShowReadiness;
import java.io.IOException;

/** Asks the leader whether every service can fail over. */
public final class ReadinessQuery {
  private ReadinessQuery() {}

  /**
   * Returns a response that has succeeded only if the cluster is ready.
   *
   * @throws FailedCommandException if the leader's release cannot tell
   */
  public static CommandResponse ask(CommandSender sender) throws IOException {
    return send(sender, new ShowReadiness(false));
  }

  /** Does the same as {@link #ask}, after the nodes have run all their examinations again. */
  public static CommandResponse askAfterExaminations(CommandSender sender) throws IOException {
    return send(sender, new ShowReadiness(true));
  }

  private static CommandResponse send(CommandSender sender, ShowReadiness request)
      throws IOException {
    CommandResponse response = sender.send(request);
    if (response.result().isUnknownCommand()) {
      throw new FailedCommandException(
          CommandResponse.unavailable(
              "the leader runs an older release, which does not know `--ready`\nhint: upgrade it first, or omit `--ready`"));
    }
    return response;
  }
}
