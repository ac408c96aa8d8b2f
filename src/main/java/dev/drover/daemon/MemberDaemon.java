package dev.drover.daemon;

import dev.drover.daemon.command.agents.AgentToolForwarder;
import dev.drover.daemon.core.Closer;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeDirectory;
import dev.drover.daemon.core.SystemdNotifier;
import dev.drover.daemon.messaging.ArpRetryInterval;
import dev.drover.daemon.messaging.MissingAddressRetry;
import dev.drover.daemon.messaging.MissingAddressRetry.Listener;
import dev.drover.daemon.messaging.NodeTransport;
import dev.drover.daemon.messaging.NodeTransport.SiteAdmission;
import dev.drover.daemon.metrics.MonitoringServer;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.transport.SocketAddresses;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Starts and stops everything that a member or a witness consists of. */
public final class MemberDaemon implements Daemon {
  private static final Duration MAX_RETRY_INTERVAL = Duration.ofMillis(500);
  private static final String NETWORK_SETTINGS = "/proc/sys/net";

  private final DaemonLogger daemonLogger;
  private final ClusterMember member;
  private final NodeRuntime runtime;
  private final Closer parts;

  /**
   * Starts a member.
   *
   * @param environment is closed together with the daemon
   * @throws IOException if an address cannot be used or a file cannot be read
   */
  public MemberDaemon(
      SiteConfiguration site,
      DaemonEnvironment environment,
      PlannerLoader rules,
      DaemonLogger daemonLogger)
      throws IOException {
    this.daemonLogger = daemonLogger;
    this.runtime = new NodeRuntime(site, environment, daemonLogger, this::hasShutDown);
    this.parts = runtime.parts;
    this.member = new ClusterMember(runtime, rules);
    NodeContext context = runtime.context;
    if (site.role() == PeerRole.MEMBER) {
      parts.register(
          environment.serveLocalCommands(new SiteAdmission(runtime.context::site), member));
    }
    NodeTransport transport =
        parts.register(
            new NodeTransport(
                context,
                environment.connector(),
                member.nodeConnections(),
                member::heartbeatsChanged));
    // The event loop ends before any part is closed that its tasks may use.
    parts.<AutoCloseable>register(() -> context.loop().runLastAndClose(this::closeMember));
    try {
      if (site.role() == PeerRole.MEMBER) {
        runtime.startAgents(
            member.nodeWorker(),
            new AgentToolForwarder(
                context,
                member::toolRequestReceived,
                member::answerToolWithoutLeader,
                member.nodeWorker()::failResource));
      }
      connect(site, transport);
      if (site.role() == PeerRole.MEMBER) {
        runtime.armWatchdog();
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
    context
        .loop()
        .execute(() ->
            member.start(
                transport::timeSinceHeartbeat,
                transport::reachableTime,
                transport::lastContactWith));

    parts.register(
        MonitoringServer.start(context, environment::condition, member::health, member::observe));
  }

  private void closeMember() {
    try {
      member.close();
    } catch (IOException e) {
      daemonLogger.warn("error while closing: " + e.getMessage());
    }
  }

  private void connect(SiteConfiguration site, NodeTransport nodeTransport) throws IOException {
    ArpRetryInterval retryInterval =
        new ArpRetryInterval(
            site.dataFolder().getFileSystem().getPath(NETWORK_SETTINGS), daemonLogger);
    SiteAdmission siteAdmission = new SiteAdmission(runtime.context::site);
    listen(
        site.member(site.node()).orElseThrow().addresses(),
        address -> {
          retryInterval.limitTo(site.heartbeat().interval(), address);
          return nodeTransport.listen(address, siteAdmission);
        });
    Runnable dial =
        () ->
            nodeTransport.connectTo(
                runtime.context.site().members().stream()
                    .filter(siteAdmission::initiatesConnectionTo)
                    .toList(),
                MAX_RETRY_INTERVAL);
    nodes().onChange(list -> dial.run());
    dial.run();
  }

  /**
   * Listens at each address that this machine has. If one is missing, such as that of a broken
   * network card, the member uses its other links, and tries again.
   *
   * @throws IOException if no address can be used
   */
  private void listen(List<Address> addresses, Listener listener) throws IOException {
    Map<Address, IOException> problems = new LinkedHashMap<>();
    for (Address address : addresses) {
      try {
        daemonLogger.log("listening at " + SocketAddresses.format(listener.listen(address)));
      } catch (IOException e) {
        problems.put(address, e);
      }
    }
    if (problems.isEmpty()) {
      return;
    }
    if (problems.size() == addresses.size()) {
      throw problems.values().iterator().next();
    }
    problems
        .values()
        .forEach(problem ->
            daemonLogger.warn(
                "one link is unavailable and will be retried: " + problem.getMessage()));
    new MissingAddressRetry(
            listener,
            parts.register(runtime.context.machine().newTimer("listening")),
            status -> SystemdNotifier.showStatus(status, daemonLogger),
            daemonLogger)
        .start(problems.keySet());
  }

  private boolean hasShutDown() {
    return member.hasShutDown();
  }

  @Override
  public BooleanSupplier healthCheck(Duration timeout) {
    return runtime.healthCheck(timeout);
  }

  @Override
  public boolean isStarting() {
    return member.isStarting();
  }

  /**
   * Completes with the reason if this member's copy of the cluster's state fails, for example with
   * its disk. The member then does nothing more: the process must end, and a new one reads the
   * disk.
   */
  public CompletableFuture<String> replicationFailed() {
    return member.replicationFailure();
  }

  /** Returns the running member, for tests. */
  public ClusterMember member() {
    return member;
  }

  @Override
  public CompletableFuture<Void> shutDownGracefully(Duration timeLimit) {
    return member.shutDownGracefully(timeLimit);
  }

  @Override
  public CompletableFuture<Throwable> internalError() {
    return runtime.context.loop().internalError();
  }

  @Override
  public CompletableFuture<Void> stopRequested() {
    return member.stopRequested();
  }

  @Override
  public CompletableFuture<Void> prepareRestart() {
    return member.prepareRestart();
  }

  @Override
  public void close() {
    parts.close();
  }

  @Override
  public NodeDirectory nodes() {
    return runtime.context.nodes();
  }
}
