package dev.drover.daemon.execution;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Receives the leader's requests to stop this daemon for an operator. On the event loop only. */
public final class StopRequestHandler {
  /** The command by which a leader asks. */
  public static final String COMMAND = "member-stop-daemon";

  private static final String NODE = "node";

  private final String node;
  private final DaemonLogger logger;
  private final CompletableFuture<Void> stopRequested = new CompletableFuture<>();

  public StopRequestHandler(String node, DaemonLogger logger) {
    this.node = node;
    this.logger = logger;
  }

  /** Creates the request to stop the daemon of a node. */
  public static CommandRequest request(String node, String requestedBy) {
    return new CommandRequest(0, requestedBy, COMMAND, Map.of(NODE, node));
  }

  /**
   * Handles a request if it is one to stop a daemon.
   *
   * @return whether it is
   */
  public boolean handle(CommandRequest request, Consumer<CommandResponse> respond) {
    if (!request.command().equals(COMMAND)) {
      return false;
    }
    if (!node.equals(request.arguments().get(NODE))) {
      respond.accept(CommandResponse.rejected("this is not the node to stop"));
      return true;
    }
    if (stopRequested.isDone()) {
      respond.accept(
          CommandResponse.rejected(
              "%s was already told to stop%nhint: if it does not stop, run `systemctl stop drover` on that node"
                  .formatted(node)));
      return true;
    }
    logger.log(request.requester() + " stops " + node);
    respond.accept(CommandResponse.ok(""));
    stopRequested.complete(null);
    return true;
  }

  /** Has this daemon stop without a request. */
  public void stop() {
    stopRequested.complete(null);
  }

  /** Completes when this daemon is to stop. Its resources still run then. */
  public CompletableFuture<Void> stopRequested() {
    return stopRequested;
  }
}
