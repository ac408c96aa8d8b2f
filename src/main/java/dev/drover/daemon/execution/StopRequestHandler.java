package dev.drover.daemon.execution;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MemberRequest.StopDaemon;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Receives the leader's requests to stop this daemon for an operator. On the event loop only. */
public final class StopRequestHandler {

  private final String node;
  private final DaemonLogger logger;
  private final CompletableFuture<Void> stopRequested = new CompletableFuture<>();

  public StopRequestHandler(String node, DaemonLogger logger) {
    this.node = node;
    this.logger = logger;
  }

  /** Has this daemon stop, unless the request is for another node, or is repeated. */
  public void handle(StopDaemon request, String requestedBy, Consumer<CommandResponse> respond) {
    if (!node.equals(request.node())) {
      respond.accept(CommandResponse.rejected("this is not the node to stop"));
      return;
    }
    if (stopRequested.isDone()) {
      respond.accept(
          CommandResponse.rejected(
              "%s was already told to stop%nhint: if it does not stop, run `systemctl stop drover` on that node"
                  .formatted(node)));
      return;
    }
    logger.log(requestedBy + " stops " + node);
    respond.accept(CommandResponse.ok(""));
    stopRequested.complete(null);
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
