package dev.drover.cli.console;

import dev.drover.change.FailedCommandException;
import dev.drover.client.CommandClient;
import dev.drover.client.CommandClient.CommandSession;
import dev.drover.format.Await;
import dev.drover.format.DaemonThreads;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;

/** Sends queries over one session, which is replaced if its member falls silent. Thread-safe. */
final class ClusterConnection implements StatusWatcher.Cluster, AutoCloseable {
  private final CommandClient client;
  private volatile CommandSession session;

  ClusterConnection(CommandClient client) throws IOException {
    this.client = client;
    session = client.open();
  }

  /**
   * Returns the text of the response to a query.
   *
   * @throws IOException if there is none, or if the cluster rejects the query
   */
  String query(OperatorRequest request) throws IOException {
    return send(request).text();
  }

  /** Returns the whole response to a query, with the same exceptions. */
  CommandResponse send(OperatorRequest request) throws IOException {
    return FailedCommandException.requireSuccess(session.send(request));
  }

  @Override
  public CommandResponse send(OperatorRequest request, Duration timeout)
      throws IOException, TimeoutException {
    FutureTask<CommandResponse> response = new FutureTask<>(() -> send(request));
    DaemonThreads.start("console-query", response);
    try {
      return Await.response(response, timeout);
    } finally {
      response.cancel(true);
    }
  }

  @Override
  public synchronized void reconnect() throws IOException {
    CommandSession silent = session;
    session = client.open();
    silent.close();
  }

  @Override
  public synchronized void close() {
    session.close();
  }
}
