package dev.drover.transport;

import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.Disconnection.DisconnectReason;
import dev.drover.transport.FrameCodec.ProtocolViolationException;
import dev.drover.transport.peer.PeerIdentity;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Sends heartbeats on every connection, and reports which links and nodes are up. Any number of
 * {@link ConnectionAcceptor}s and {@link Dialer}s can use it as their listener. It forwards all
 * other frames to the next listener.
 *
 * <p>The next listener learns of a node's connection after the first heartbeat. A program that
 * sends commands with a node's certificate sends none, so it does not count as that node. Operators
 * need not send heartbeats.
 *
 * <p>After that, any frame counts as a heartbeat. If the queue of a connection is full, a heartbeat
 * is skipped, so that the remote side notices the blocked link.
 */
public final class HeartbeatService implements ConnectionListener, AutoCloseable {
  /** Limits how often all links are checked because of received frames. */
  private static final int CHECKS_PER_INTERVAL = 8;

  private final Duration interval;
  private final HeartbeatMonitor monitor;
  private final MutualContacts contacts = new MutualContacts();
  private final InstantSource clock;
  private final RandomGenerator random;
  private final ScheduledExecutorService scheduler;
  private final Consumer<HeartbeatMonitor.StateChange> changeListener;
  private final ConnectionListener nextListener;
  private final Map<String, Connection> connections = new LinkedHashMap<>();

  /** Connections that the next listener knows. */
  private final Set<String> activeConnectionIds = new HashSet<>();

  private Instant lastCheck = Instant.MIN;
  private boolean isClosed;

  /**
   * Starts to send heartbeats.
   *
   * @param interval maximum time between two heartbeats; the real one is random, down to three
   *     quarters of it
   * @param missedHeartbeats number of missing heartbeats after which a link is down
   * @param clock must not jump, see {@link MonotonicClock}
   * @param scheduler must not be shut down before this service is closed
   * @param changeListener receives each change in order, one at a time; must not block or throw
   * @param nextListener receives all other events of the connections
   */
  public HeartbeatService(
      Duration interval,
      int missedHeartbeats,
      InstantSource clock,
      RandomGenerator random,
      ScheduledExecutorService scheduler,
      Consumer<HeartbeatMonitor.StateChange> changeListener,
      ConnectionListener nextListener) {
    this.interval = interval;
    this.monitor = new HeartbeatMonitor(interval, missedHeartbeats);
    this.clock = clock;
    this.random = random;
    this.scheduler = scheduler;
    this.changeListener = changeListener;
    this.nextListener = nextListener;
    scheduleNext();
  }

  /**
   * Returns the time since the last message from a node on any link, or zero if the node is
   * unknown.
   */
  public synchronized Duration timeSinceLastMessage(PeerIdentity node) {
    return monitor.timeSinceLastMessage(node, clock.instant());
  }

  /**
   * Returns how long messages from a node have arrived without a gap.
   *
   * @see HeartbeatMonitor#timeWithoutGap
   */
  public synchronized Duration timeWithoutGap(PeerIdentity node) {
    return monitor.timeWithoutGap(node, clock.instant());
  }

  /** Returns when this node and a member last heard each other; empty if they never have. */
  public synchronized Optional<Instant> lastContactWith(String member) {
    return contacts.lastWith(member);
  }

  private void scheduleNext() {
    long intervalNanos = interval.toNanos();
    scheduler.schedule(
        this::sendHeartbeats,
        intervalNanos - random.nextLong(intervalNanos / 4 + 1),
        TimeUnit.NANOSECONDS);
  }

  private synchronized void sendHeartbeats() {
    if (!isClosed) {
      scheduleNext();
      Instant now = clock.instant();
      connections
          .values()
          .forEach(connection -> connection.send(contacts.heartbeatFor(connection.peer(), now)));
      reportChanges();
      monitor
          .nextExpiry()
          .map(expiry -> Duration.between(lastCheck, expiry))
          .filter(wait -> wait.compareTo(interval) < 0)
          .ifPresent(wait -> scheduler.schedule(this::check, wait.toNanos(), TimeUnit.NANOSECONDS));
    }
  }

  private synchronized void check() {
    if (!isClosed) {
      reportChanges();
    }
  }

  private void reportChanges() {
    lastCheck = clock.instant();
    monitor.takeChanges(lastCheck).forEach(changeListener);
  }

  @Override
  public void opened(Connection connection) {
    synchronized (this) {
      connections.put(connection.id(), connection);
      monitor.addLink(connection.id(), connection.peer());
    }
    connection.send(Frame.heartbeat());
    if (connection.peer().role().isOperator()) {
      activate(connection);
    }
  }

  private void activate(Connection connection) {
    boolean isFirst;
    synchronized (this) {
      isFirst = activeConnectionIds.add(connection.id());
    }
    if (isFirst) {
      nextListener.opened(connection);
    }
  }

  private synchronized boolean isActive(Connection connection) {
    return activeConnectionIds.contains(connection.id());
  }

  @Override
  public void received(Connection connection, Frame frame) {
    if (frame.kind() == Frame.HEARTBEAT) {
      activate(connection);
    } else if (!isActive(connection)) {
      throw new ProtocolViolationException(
          DisconnectReason.NO_HEARTBEAT,
          "`%s` did not start with a heartbeat; a command may have used the certificate of that node"
              .formatted(connection.peer().uri()));
    }
    synchronized (this) {
      Instant now = clock.instant();
      boolean wasUp = monitor.linkState(connection.id(), now) == HeartbeatMonitor.State.UP;
      monitor.recordMessage(connection.id(), now);
      contacts.received(connection.peer(), frame, now);
      // checking a thousand links at every frame would take all the time
      if (!wasUp || now.isAfter(lastCheck.plus(interval.dividedBy(CHECKS_PER_INTERVAL)))) {
        reportChanges();
      }
    }
    if (frame.kind() != Frame.HEARTBEAT) {
      nextListener.received(connection, frame);
    }
  }

  @Override
  public void closed(Connection connection, Disconnection disconnection) {
    boolean wasActive;
    synchronized (this) {
      connections.remove(connection.id());
      wasActive = activeConnectionIds.remove(connection.id());
      monitor.removeLink(connection.id()).forEach(changeListener);
    }
    if (wasActive) {
      nextListener.closed(connection, disconnection);
    } else {
      nextListener.connectFailed(disconnection);
    }
  }

  @Override
  public void connectFailed(Disconnection disconnection) {
    nextListener.connectFailed(disconnection);
  }

  /** Stops sending heartbeats. The connections stay open. */
  @Override
  public synchronized void close() {
    isClosed = true;
  }
}
