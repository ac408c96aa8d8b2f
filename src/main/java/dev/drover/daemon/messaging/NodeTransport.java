package dev.drover.daemon.messaging;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.transport.Admission;
import dev.drover.transport.Backoff;
import dev.drover.transport.Connection.ConnectionListener;
import dev.drover.transport.Connector;
import dev.drover.transport.Disconnection.DisconnectReason;
import dev.drover.transport.HeartbeatMonitor;
import dev.drover.transport.HeartbeatService;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Opens and accepts a node's connections, and sends heartbeats over them. */
public final class NodeTransport implements AutoCloseable {

  private static final Duration FIRST_RETRY_INTERVAL = Duration.ofMillis(50);

  private final Supplier<SiteConfiguration> site;
  private final ScheduledExecutorService timer;
  private final NodeEventLoop loop;
  private final NodeConnections nodeConnections;
  private final BiConsumer<PeerIdentity, Boolean> onReachabilityChanged;
  private final HeartbeatService heartbeats;
  private final Connector connector;
  private final RandomGenerator random;
  private final Deque<AutoCloseable> parts = new ConcurrentLinkedDeque<>();
  private final Map<SiteConfiguration.Member, List<AutoCloseable>> dialers = new LinkedHashMap<>();
  private final ConnectionListener listener;
  private volatile boolean isClosed;

  /**
   * Creates a transport without connections.
   *
   * @param onReachabilityChanged receives on the event loop whether heartbeats of a node arrive
   */
  public NodeTransport(
      NodeContext context,
      Connector connector,
      NodeConnections nodeConnections,
      BiConsumer<PeerIdentity, Boolean> onReachabilityChanged) {
    this.site = context::site;
    this.loop = context.loop();
    this.random = context.machine().random();
    this.timer = context.machine().newThread("heartbeats");
    this.connector = connector;
    this.nodeConnections = nodeConnections;
    this.onReachabilityChanged = onReachabilityChanged;
    this.heartbeats =
        new HeartbeatService(
            context.site().heartbeat().interval(),
            context.site().heartbeat().missed(),
            context.monotonicClock(),
            random,
            timer,
            this::heartbeatsChanged,
            nodeConnections);
    this.listener = new RevocationFilter(site, heartbeats);
    parts.push(timer::shutdownNow);
    parts.push(heartbeats);
  }

  private void heartbeatsChanged(HeartbeatMonitor.StateChange change) {
    boolean isUp = change.state() == HeartbeatMonitor.State.UP;
    String link = change.link();
    if (link == null) {
      loop.execute(() -> onReachabilityChanged.accept(change.node(), isUp));
    } else if (!change.node().role().isOperator()) {
      // Operators may be busy, so their connections last until the idle timeout.
      loop.execute(() -> nodeConnections.linkHeartbeatsChanged(link, isUp));
    }
  }

  /**
   * Connects to each address of some members, and reconnects whenever a connection ends. Closes the
   * connections that an earlier call opened to other members or addresses.
   *
   * @param maxRetryInterval the maximum time between two attempts
   */
  public void connectTo(List<SiteConfiguration.Member> members, Duration maxRetryInterval) {
    synchronized (parts) {
      if (isClosed) {
        return;
      }
      for (SiteConfiguration.Member former : List.copyOf(dialers.keySet())) {
        if (!members.contains(former)) {
          Objects.requireNonNull(dialers.remove(former)).forEach(this::closeDialer);
        }
      }
      for (SiteConfiguration.Member member : members) {
        dialers.computeIfAbsent(
            member,
            added ->
                added.addresses().stream()
                    .map(address -> dial(added, address, maxRetryInterval))
                    .toList());
      }
    }
  }

  private AutoCloseable dial(
      SiteConfiguration.Member member, Address address, Duration maxRetryInterval) {
    Backoff backoff = new Backoff(FIRST_RETRY_INTERVAL, maxRetryInterval, random);
    AutoCloseable dialer =
        connector.connect(
            socketAddress(address), site.get().identityOf(member), listener, backoff, timer);
    parts.push(dialer);
    return dialer;
  }

  private void closeDialer(AutoCloseable dialer) {
    parts.remove(dialer);
    try {
      dialer.close();
    } catch (Exception e) {
      throw new IllegalStateException("a connection cannot be closed", e);
    }
  }

  /** Returns how long ago the last heartbeat of a node arrived; zero if the node is unknown. */
  public Duration timeSinceHeartbeat(PeerIdentity node) {
    return heartbeats.timeSinceLastMessage(node);
  }

  /** Returns when this node and a member last heard each other, on the monotonic clock. */
  public Optional<Instant> lastContactWith(String member) {
    return heartbeats.lastContactWith(member);
  }

  /** Returns how long a node has been reachable without a gap; zero if it is unreachable. */
  public Duration reachableTime(PeerIdentity node) {
    return heartbeats.timeWithoutGap(node);
  }

  /**
   * Accepts connections. Called on any thread.
   *
   * @throws IOException if the address cannot be used
   */
  public InetSocketAddress listen(Address address, Admission admission) throws IOException {
    InetSocketAddress socketAddress = socketAddress(address);
    synchronized (parts) {
      if (!isClosed) {
        parts.push(connector.listen(socketAddress, admission, listener));
      }
    }
    return socketAddress;
  }

  public static InetSocketAddress socketAddress(Address address) {
    return new InetSocketAddress(address.host(), address.port());
  }

  /** Closes all connections, and opens no more. */
  @Override
  public void close() throws Exception {
    synchronized (parts) {
      isClosed = true;
    }
    while (!parts.isEmpty()) {
      parts.pop().close();
    }
  }

  /**
   * Admits connections of the nodes that the site file lists, and of operators.
   *
   * <p>A node with a certificate that is not listed was removed from the site file. Of two members,
   * only one connects to the other, so that there is one connection for each link. A connection in
   * the other direction, or with this node's own certificate, does not come from that node's
   * daemon.
   */
  public static final class SiteAdmission implements Admission {

    private final Supplier<SiteConfiguration> site;

    public SiteAdmission(Supplier<SiteConfiguration> site) {
      this.site = site;
    }

    @Override
    public @Nullable DisconnectReason rejectionReason(PeerIdentity peer) {
      if (!peer.cluster().equals(site.get().cluster())) {
        return DisconnectReason.OTHER_CLUSTER;
      }
      boolean isExpected =
          switch (peer.role()) {
            case MEMBER, WITNESS ->
                site.get().isVoter(peer) && peer.name().compareTo(site.get().node()) < 0;
            case WORKER -> acceptsCommands() && site.get().workerNodes().contains(peer.name());
            case OPERATOR, LIMITED_OPERATOR, READER -> acceptsCommands() && !isNode(peer.name());
          };
      return isExpected ? null : DisconnectReason.NOT_ADMITTED;
    }

    /**
     * Returns whether this node connects to another member. Otherwise that member connects to this
     * one.
     */
    public boolean initiatesConnectionTo(SiteConfiguration.Member other) {
      return site.get().node().compareTo(other.name()) < 0;
    }

    /** Returns whether this node handles commands, which witnesses do not. */
    private boolean acceptsCommands() {
      return site.get().role() == PeerRole.MEMBER;
    }

    private boolean isNode(String name) {
      return site.get().member(name).isPresent() || site.get().workerNodes().contains(name);
    }
  }
}
