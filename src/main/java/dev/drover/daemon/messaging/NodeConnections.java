package dev.drover.daemon.messaging;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.protocol.Capability;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.MessageCodec;
import dev.drover.transport.Connection;
import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.Disconnection;
import dev.drover.transport.Disconnection.DisconnectReason;
import dev.drover.transport.Frame;
import dev.drover.transport.peer.PeerIdentity;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Keeps this node's connections by remote node, and passes received messages to the event loop. */
public final class NodeConnections implements ConnectionListener {
  /** Port: handles connections and messages, on the event loop. */
  public interface NodeListener {
    /**
     * Handles a new connection. There may be others to the same node.
     *
     * @param host the IP address of the remote node
     */
    void connected(PeerIdentity peer, String host);

    /**
     * Handles the end of one connection. Messages that were sent over it may be lost.
     *
     * @param isClosedByPeer whether the other side closed it, as its system does if the daemon
     *     exits
     */
    void disconnected(PeerIdentity peer, boolean isClosedByPeer);

    /**
     * Handles a message.
     *
     * @param connection null if this node sent the message to itself
     */
    void messageReceived(
        PeerIdentity from, @Nullable Connection connection, ClusterMessage message);
  }

  /** The limit of unread messages of a node, which is far more than a node needs. */
  private static final int MAX_UNREAD_MESSAGES = 10_000;

  /** The limit of unread commands of an operator's connection, because each may need a decision. */
  private static final int MAX_UNREAD_COMMANDS = 16;

  /** The reasons that a well-behaved node does not cause. */
  private static final Set<DisconnectReason> LOGGED_DISCONNECT_REASONS =
      EnumSet.of(
          DisconnectReason.BAD_LENGTH,
          DisconnectReason.WRONG_VERSION,
          DisconnectReason.OUT_OF_SEQUENCE,
          DisconnectReason.TRUNCATED,
          DisconnectReason.IDLE_TIMEOUT,
          DisconnectReason.FAILED);

  /** The reasons that are normal while other members are down. */
  private static final Set<DisconnectReason> EXPECTED_CONNECT_FAILURES =
      EnumSet.of(DisconnectReason.UNREACHABLE, DisconnectReason.CLOSED_BY_REMOTE);

  private static final Duration FAILURE_LOG_INTERVAL = Duration.ofMinutes(1);

  /** The limit of different failed connections that are logged in that interval. */
  private static final int MAX_LOGGED_FAILURES = 100;

  private final Set<List<Object>> loggedFailures = new HashSet<>();
  private final NodeEventLoop loop;
  private final DaemonLogger daemonLogger;
  private final NodeListener listener;
  private final LinkStates linkStates;

  /** The unread messages by connection. */
  private final Map<String, ReceiveFlowControl> unread = new ConcurrentHashMap<>();

  /** Includes those that the event loop has not seen yet. */
  private final List<Connection> open = new CopyOnWriteArrayList<>();

  /** The protocol version that the member at the other end has announced, by connection. */
  private final Map<String, Integer> announcedVersions = new ConcurrentHashMap<>();

  /** Changed on the event loop only. */
  private final Map<PeerIdentity, List<Connection>> connections = new LinkedHashMap<>();

  public NodeConnections(
      NodeEventLoop loop, DaemonLogger daemonLogger, LinkStates linkStates, NodeListener listener) {
    this.loop = loop;
    this.daemonLogger = daemonLogger;
    this.linkStates = linkStates;
    this.listener = listener;
  }

  /** Returns the nodes with at least one connection. */
  public List<PeerIdentity> peers() {
    return List.copyOf(connections.keySet());
  }

  /**
   * Handles that heartbeats arrive over a connection, or do not arrive any more. In the latter case
   * the connection is closed, because messages sent over it would be lost without notice.
   */
  void linkHeartbeatsChanged(String id, boolean isUp) {
    connections.values().stream()
        .flatMap(List::stream)
        .filter(connection -> connection.id().equals(id))
        .findFirst()
        .ifPresent(connection -> {
          linkStates.heartbeatsChanged(connection, isUp);
          if (!isUp) {
            daemonLogger.warn(
                "the connection with %s at %s is closed: no heartbeat arrived"
                    .formatted(
                        connection.peer().uri(), LinkStates.format(connection.listenAddress())));
            connection.close();
          }
        });
  }

  /**
   * Sends a message over the oldest connection that accepts it.
   *
   * @return false if no connection does
   */
  public boolean send(String node, ClusterMessage message) {
    return to(node).stream().anyMatch(connection -> send(connection, message));
  }

  /** Sends a message over all connections to some nodes, even while the event loop is blocked. */
  public void sendFromAnyThread(List<String> nodes, ClusterMessage message) {
    open.stream()
        .filter(each -> !each.peer().role().isOperator() && nodes.contains(each.peer().name()))
        .forEach(connection -> send(connection, message));
  }

  /**
   * Returns the connected nodes that have announced at least this version, even if a blocked event
   * loop has not seen that. Called on any thread.
   */
  public List<String> nodesThatAnnounced(Capability capability) {
    return open.stream()
        .filter(each -> announcedVersions.getOrDefault(each.id(), 0) >= capability.version())
        .map(each -> each.peer().name())
        .distinct()
        .toList();
  }

  public boolean isOpen(Connection connection) {
    return open.contains(connection);
  }

  /** Returns the connections to a node, the oldest first. */
  private List<Connection> to(String node) {
    return connections.entrySet().stream()
        .filter(entry -> entry.getKey().name().equals(node))
        .flatMap(entry -> entry.getValue().stream())
        .toList();
  }

  public static boolean send(Connection connection, ClusterMessage message) {
    return connection.send(MessageCodec.toFrame(message));
  }

  @Override
  public void opened(Connection connection) {
    open.add(connection);
    loop.execute(() -> {
      connections.computeIfAbsent(connection.peer(), peer -> new ArrayList<>()).add(connection);
      listener.connected(connection.peer(), connection.remoteHost());
    });
  }

  @Override
  public void received(Connection connection, Frame frame) {
    ClusterMessage message;
    try {
      message = MessageCodec.decodeMessage(frame.kind(), frame.payload());
    } catch (IOException e) {
      warnOnLoop(connection.peer().uri() + " sent an invalid message: " + reason(e));
      connection.close();
      return;
    }
    if (message instanceof ClusterMessage.LogStatus status && status.protocolVersion() != null) {
      announcedVersions.put(connection.id(), status.protocolVersion());
    }
    ReceiveFlowControl flowControl =
        unread.computeIfAbsent(connection.id(), id -> new ReceiveFlowControl(connection));
    int size = frame.payload().length;
    int limit = connection.peer().role().isOperator() ? MAX_UNREAD_COMMANDS : MAX_UNREAD_MESSAGES;
    if (flowControl.received(size) > limit) {
      warnOnLoop(
          connection.peer().uri()
              + " sends messages faster than they are handled: its connection is closed");
      connection.close();
      return;
    }
    // Safety: a grant of the vote is handled before its sender's next connection, because both pass
    // through this queue. A reboot erases the sender's promise, so it must not get the status of
    // the old log while its grant can still be used.
    loop.execute(() -> {
      flowControl.handled(size);
      listener.messageReceived(connection.peer(), connection, message);
    });
  }

  private void warnOnLoop(String line) {
    loop.execute(() -> daemonLogger.warn(line));
  }

  private static String reason(IOException e) {
    return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
  }

  @Override
  public void closed(Connection connection, Disconnection disconnection) {
    open.remove(connection);
    unread.remove(connection.id());
    announcedVersions.remove(connection.id());
    if (LOGGED_DISCONNECT_REASONS.contains(disconnection.reason())) {
      warnOnLoop(
          "%s: %s (%s)"
              .formatted(connection.peer().uri(), disconnection.reason(), disconnection.detail()));
    }
    loop.execute(() -> {
      List<Connection> remaining = connections.get(connection.peer());
      if (remaining != null && remaining.remove(connection)) {
        if (remaining.isEmpty()) {
          connections.remove(connection.peer());
        }
        listener.disconnected(
            connection.peer(), disconnection.reason() == DisconnectReason.CLOSED_BY_REMOTE);
      }
    });
  }

  @Override
  public void connectFailed(Disconnection disconnection) {
    if (!EXPECTED_CONNECT_FAILURES.contains(disconnection.reason())) {
      loop.execute(() -> logConnectFailure(disconnection));
    }
  }

  /** A rejected daemon tries again several times a second, each time from another port. */
  private void logConnectFailure(Disconnection failure) {
    String host = failure.remoteAddress().replaceFirst(":\\d+$", "");
    List<Object> kind = List.of(host, failure.reason(), failure.detail());
    if (loggedFailures.size() < MAX_LOGGED_FAILURES && loggedFailures.add(kind)) {
      daemonLogger.warn(
          "no connection with %s: %s (%s)"
              .formatted(failure.remoteAddress(), failure.reason(), failure.detail()));
      loop.schedule(FAILURE_LOG_INTERVAL, () -> loggedFailures.remove(kind));
    }
  }

  /**
   * Counts unread messages of one connection, and pauses receiving when they hold too many bytes.
   * Receiving continues when half of them are handled. Thread-safe.
   */
  static final class ReceiveFlowControl {
    /** Twice the maximum size of a message. */
    static final int MAX_BYTES = 16 << 20;

    private final Connection connection;
    private int count;
    private long bytes;
    private boolean isPaused;

    ReceiveFlowControl(Connection connection) {
      this.connection = connection;
    }

    /** Counts a received message, and returns the number of unread ones. */
    synchronized int received(int size) {
      count++;
      bytes += size;
      if (bytes > MAX_BYTES && !isPaused) {
        isPaused = true;
        connection.setReadingEnabled(false);
      }
      return count;
    }

    /** Counts a message that is about to be handled. */
    synchronized void handled(int size) {
      count--;
      bytes -= size;
      if (isPaused && bytes <= MAX_BYTES / 2) {
        isPaused = false;
        connection.setReadingEnabled(true);
      }
    }
  }
}
