package dev.drover.daemon.membership;

import dev.drover.daemon.core.NodeContext;
import dev.drover.transport.peer.PeerIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Treats a node as unreachable while its daemon sends heartbeats but can do no work: it restarts
 * again and again, or it is blocked by its disk. On the event loop only.
 */
public final class FaultyNodes {

  /** A daemon that exits sooner after it has connected has not recovered from the last exit. */
  private static final Duration SHORT_LIFETIME = Duration.ofSeconds(6);

  /** Two starts that are further apart do not belong to one series. */
  private static final Duration MAX_LOOP_PERIOD = Duration.ofMinutes(1);

  private static final int MAX_RESTARTS = 3;
  private static final Duration RESTART_REPORT_TIME = Duration.ofMinutes(5);

  private static final class Node {
    String daemonId = "";
    Instant startedAt = Instant.MIN;
    @Nullable Instant disconnectedAt;
    boolean isExitPlanned;

    /** Whether the other side has closed the last connection; a daemon that hangs does not. */
    boolean hasClosed;

    /** The exits before the present daemon, with only short-lived daemons between them. */
    int exitsInARow;

    /** The times of the latest unplanned restarts, at most {@link #MAX_RESTARTS}. */
    final Deque<Instant> restarts = new ArrayDeque<>();

    @Nullable Instant reachableSince;
    boolean isFaulty;
  }

  private final NodeContext context;
  private final BiConsumer<PeerIdentity, Boolean> onReachabilityChanged;
  private final Consumer<PeerIdentity> onRecovered;
  private final Map<PeerIdentity, Node> nodes = new LinkedHashMap<>();

  /**
   * Creates an instance that knows no node yet.
   *
   * @param onReachabilityChanged receives whether a node sends heartbeats and is not faulty
   * @param onRecovered receives a node whose reports count again
   */
  public FaultyNodes(
      NodeContext context,
      BiConsumer<PeerIdentity, Boolean> onReachabilityChanged,
      Consumer<PeerIdentity> onRecovered) {
    this.onRecovered = onRecovered;
    this.context = context;
    this.onReachabilityChanged = onReachabilityChanged;
  }

  private Node node(PeerIdentity peer) {
    return peer.role().isOperator() ? new Node() : nodes.computeIfAbsent(peer, first -> new Node());
  }

  /** Handles that heartbeats of a node arrive, or do not arrive any more. */
  public void heartbeatsChanged(PeerIdentity peer, boolean isUp) {
    node(peer).reachableSince = isUp ? context.monotonicClock().instant() : null;
    if (!isFaulty(peer)) {
      onReachabilityChanged.accept(peer, isUp);
    }
  }

  /**
   * Handles a message that names the present daemon of a node.
   *
   * @param isExitPlanned whether that daemon is about to exit on purpose
   */
  public void daemonSeen(PeerIdentity peer, String daemonId, boolean isExitPlanned) {
    Node node = node(peer);
    if (!daemonId.equals(node.daemonId)) {
      boolean hasCrashed = node.disconnectedAt != null && !node.isExitPlanned;
      Instant now = context.monotonicClock().instant();
      boolean isRepeated = isShortLived(node) && node.startedAt.isAfter(now.minus(MAX_LOOP_PERIOD));
      if (hasCrashed) {
        node.exitsInARow = isRepeated ? node.exitsInARow + 1 : 1;
      } else {
        node.exitsInARow = 0;
      }
      node.daemonId = daemonId;
      node.isExitPlanned = false;
      node.startedAt = now;
      if (hasCrashed && node.restarts.add(node.startedAt) && node.restarts.size() > MAX_RESTARTS) {
        node.restarts.remove();
      }
    }
    node.disconnectedAt = null;
    node.isExitPlanned |= isExitPlanned;
  }

  /** Handles that the daemon of a worker node is about to exit on purpose. */
  public void exitPlanned(PeerIdentity peer) {
    node(peer).isExitPlanned = true;
  }

  /** Handles the end of the last connection to a node. */
  public void disconnected(PeerIdentity peer, boolean isClosedByPeer) {
    Node node = node(peer);
    node.hasClosed = isClosedByPeer || (node.hasClosed && node.disconnectedAt != null);
    if (node.disconnectedAt == null && !node.daemonId.isEmpty()) {
      node.disconnectedAt = context.monotonicClock().instant();
    }
  }

  private boolean isShortLived(Node node) {
    Instant end =
        Objects.requireNonNullElse(node.disconnectedAt, context.monotonicClock().instant());
    return end.isBefore(node.startedAt.plus(SHORT_LIFETIME));
  }

  private boolean isInRestartLoop(Node node) {
    Instant stableSince = context.monotonicClock().instant().minus(SHORT_LIFETIME);
    if (node.reachableSince != null && node.reachableSince.isBefore(stableSince)) {
      // A worker node names its daemon only to the leader.
      if (node.disconnectedAt != null && node.disconnectedAt.isBefore(node.reachableSince)) {
        node.exitsInARow = 0;
      }
      return false;
    }
    boolean hasCrashed = node.disconnectedAt != null && node.hasClosed && !node.isExitPlanned;
    return isShortLived(node) && node.exitsInARow + (hasCrashed ? 1 : 0) >= MAX_RESTARTS;
  }

  /** Finds out which nodes are faulty now. */
  void update(Predicate<String> isBlocked) {
    nodes
        .keySet()
        .removeIf(peer ->
            context.site().nodeList().wasRemoved(peer.name()) && node(peer).reachableSince == null);
    for (PeerIdentity peer : List.copyOf(nodes.keySet())) {
      Node node = node(peer);
      boolean wasFaulty = node.isFaulty;
      node.isFaulty = isInRestartLoop(node) || isBlocked.test(peer.name());
      if (node.isFaulty && !wasFaulty) {
        String cause = isInRestartLoop(node) ? "keeps restarting" : "is blocked by its disk";
        context.logger().warn("%s counts as lost: its daemon %s".formatted(peer.name(), cause));
      }
      if (node.isFaulty != wasFaulty && node.reachableSince != null) {
        onReachabilityChanged.accept(peer, wasFaulty);
      }
      if (wasFaulty && !node.isFaulty) {
        onRecovered.accept(peer);
      }
    }
  }

  /** Returns whether the daemon of a node has sent a message since it last connected. */
  boolean hasStarted(String name) {
    return nodes.entrySet().stream()
        .anyMatch(each ->
            each.getKey().name().equals(name)
                && each.getValue().disconnectedAt == null
                && !each.getValue().daemonId.isEmpty());
  }

  /** Returns whether a node has no time to return, and its reports do not count. */
  public boolean isFaulty(PeerIdentity peer) {
    Node node = nodes.get(peer);
    return node != null && node.isFaulty;
  }

  /** Returns the nodes whose daemons have restarted several times in the last five minutes. */
  public List<String> restartingNodes() {
    Instant since = context.monotonicClock().instant().minus(RESTART_REPORT_TIME);
    return nodes.entrySet().stream()
        .filter(each ->
            (isInRestartLoop(each.getValue()) && each.getValue().startedAt.isAfter(since))
                || each.getValue().restarts.stream().filter(since::isBefore).count()
                    >= MAX_RESTARTS)
        .map(each -> each.getKey().name())
        .toList();
  }
}
