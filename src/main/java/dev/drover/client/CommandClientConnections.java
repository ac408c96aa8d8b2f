package dev.drover.client;

import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.MessageCodec;
import dev.drover.transport.Connection;
import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.Disconnection;
import dev.drover.transport.Frame;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps an operator's open connections, and matches each response to its request. Thread-safe. */
final class CommandClientConnections implements ConnectionListener {
  static final String NO_MEMBER_RESPONDS = "no member responds: ";

  private record PendingRequest(
      Connection connection, CompletableFuture<ClusterMessage.CommandResponse> response) {}

  private final List<Connection> connections = new ArrayList<>();
  private final Map<Long, PendingRequest> pendingRequests = new HashMap<>();
  private final Map<String, String> connectProblems = new TreeMap<>();
  private final Supplier<String> rejection;
  private boolean wasRejected;
  private long lastNumber;

  /**
   * Creates an instance without connections.
   *
   * @param rejection explains why a member may have ended the handshake, which TLS does not say
   */
  CommandClientConnections(Supplier<String> rejection) {
    this.rejection = rejection;
  }

  /**
   * Returns the oldest open connection, and waits until there is one.
   *
   * @param addressCount how many addresses are being dialed
   * @param timeout how long to wait if an attempt has failed at each address
   * @param firstAttemptTimeout how long to wait otherwise, because a handshake is still in progress
   * @throws IOException if there is none in time
   */
  synchronized Connection awaitConnection(
      int addressCount, Duration timeout, Duration firstAttemptTimeout) throws IOException {
    long start = System.nanoTime();
    while (connections.isEmpty()) {
      Duration limit = connectProblems.size() < addressCount ? firstAttemptTimeout : timeout;
      long left = limit.minusNanos(System.nanoTime() - start).toMillis();
      if (left <= 0) {
        throw new IOException(
            NO_MEMBER_RESPONDS
                + (connectProblems.isEmpty()
                    ? "none is reachable"
                    : String.join("; ", connectProblems.values()))
                + "\n"
                + advise());
      }
      try {
        wait(left);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", e);
      }
    }
    return connections.get(0);
  }

  private String advise() {
    return wasRejected
        ? rejection.get()
        : "hint: check that the daemons are running, and that `--site` names the right cluster";
  }

  /** Registers a request, and returns the number that the request must contain. */
  synchronized long register(
      Connection connection, CompletableFuture<ClusterMessage.CommandResponse> response) {
    lastNumber++;
    pendingRequests.put(lastNumber, new PendingRequest(connection, response));
    if (!connections.contains(connection)) {
      // The connection was closed after it was chosen, so {@link #closed} did not see this request.
      response.completeExceptionally(
          new IOException(connection.peer().name() + " has disconnected"));
    }
    return lastNumber;
  }

  synchronized void forget(long number) {
    pendingRequests.remove(number);
  }

  @Override
  public synchronized void opened(Connection connection) {
    connections.add(connection);
    notifyAll();
  }

  @Override
  public void received(Connection connection, Frame frame) {
    if (frame.kind() == Frame.HEARTBEAT) {
      // A command may take longer than the idle timeout of the member's connection.
      connection.send(Frame.heartbeat());
      return;
    }
    try {
      if (MessageCodec.decodeMessage(frame.kind(), frame.payload())
          instanceof ClusterMessage.CommandResponse answer) {
        PendingRequest request = pendingRequest(answer.requestId());
        if (request != null) {
          request.response.complete(answer);
        }
      }
    } catch (IOException e) {
      fail(connection, e);
      connection.close();
    }
  }

  private synchronized @Nullable PendingRequest pendingRequest(long number) {
    return pendingRequests.get(number);
  }

  @Override
  public void closed(Connection connection, Disconnection disconnection) {
    synchronized (this) {
      connections.remove(connection);
    }
    String problem =
        disconnection.reason() == Disconnection.DisconnectReason.CLOSED_LOCALLY
            ? " did not respond"
            : " closed the connection: " + disconnection.detail();
    fail(connection, new IOException(connection.peer().name() + problem));
  }

  private void fail(Connection connection, IOException disconnection) {
    List<PendingRequest> lost;
    synchronized (this) {
      lost =
          pendingRequests.values().stream()
              .filter(request -> request.connection.equals(connection))
              .toList();
    }
    lost.forEach(request -> request.response.completeExceptionally(disconnection));
  }

  @Override
  public synchronized void connectFailed(Disconnection disconnection) {
    wasRejected |= disconnection.reason() == Disconnection.DisconnectReason.TLS;
    connectProblems.put(
        disconnection.remoteAddress(),
        disconnection.remoteAddress() + ": " + disconnection.detail());
    notifyAll();
  }
}
