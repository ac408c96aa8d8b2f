package dev.drover.daemon;

import dev.drover.daemon.command.AgentToolForwarder;
import dev.drover.daemon.core.CertificateReloader;
import dev.drover.daemon.core.Closer;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.DataFolderPermissions;
import dev.drover.daemon.core.MachineBootId;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.core.NodeEventLoop.HealthCheck;
import dev.drover.daemon.core.SystemdNotifier;
import dev.drover.daemon.membership.HostProbe.StartupConnectionAcceptor;
import dev.drover.daemon.messaging.ArpRetryInterval;
import dev.drover.daemon.messaging.MissingAddressRetry;
import dev.drover.daemon.messaging.MissingAddressRetry.Listener;
import dev.drover.daemon.messaging.NodeTransport;
import dev.drover.daemon.messaging.NodeTransport.ConnectionThreads;
import dev.drover.daemon.messaging.NodeTransport.SiteAdmission;
import dev.drover.daemon.metrics.MonitoringServer;
import dev.drover.daemon.rules.PlannerLoader.RuleLoader;
import dev.drover.daemon.watchdog.LeaseClock;
import dev.drover.daemon.watchdog.WatchdogFeeder;
import dev.drover.daemon.watchdog.WatchdogLease.LeaseRequirement;
import dev.drover.executor.process.SystemTimer;
import dev.drover.fencing.KernelWatchdog.WatchdogProperties;
import dev.drover.transport.ConnectionLimits;
import dev.drover.transport.MonotonicClock;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.tls.TlsCredentials;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Starts and stops everything that a member or a witness consists of. */
public final class MemberDaemon implements AutoCloseable {
  private static final Duration MAX_RETRY_INTERVAL = Duration.ofMillis(500);
  private static final Path NETWORK_SETTINGS = Path.of("/proc/sys/net");

  private final DaemonLogger daemonLogger;
  private final ClusterMember member;
  private final NodeEventLoop loop;
  private final Closer parts;

  /**
   * Starts a member.
   *
   * @param rules the folder of the rules that Drover comes with
   * @throws IOException if an address cannot be used or a file cannot be read
   */
  public MemberDaemon(
      SiteConfiguration site, Path rules, RuleLoader ruleLoader, DaemonLogger daemonLogger)
      throws IOException {
    this(
        site,
        (clock, letWatchdogReset) ->
            new ProductionDependencies(
                site, rules, ruleLoader, clock, daemonLogger, letWatchdogReset),
        daemonLogger);
  }

  /** Port: creates the dependencies of a member, and describes its machine. */
  @FunctionalInterface
  interface DependencyFactory {
    MemberDependencies create(InstantSource clock, Runnable letWatchdogReset);

    /** Returns another name after each boot of the machine; empty if unknown. */
    default String boot() {
      return MachineBootId.current();
    }

    default WatchdogProperties watchdog(Path device) {
      return WatchdogFeeder.properties(device);
    }
  }

  /** Starts a member with the dependencies that a factory creates. */
  MemberDaemon(
      SiteConfiguration site, DependencyFactory dependencyFactory, DaemonLogger daemonLogger)
      throws IOException {
    this.daemonLogger = daemonLogger;
    this.parts = new Closer(daemonLogger);
    StartupConnectionAcceptor connectionAcceptor =
        parts.register(new StartupConnectionAcceptor(ownAddresses(site)));
    InstantSource clock = InstantSource.system();
    DataFolderPermissions.ensurePrivate(site.dataFolder(), daemonLogger);
    this.loop = parts.register(new NodeEventLoop("drover", daemonLogger));
    TlsCredentials credentials;
    try {
      credentials = CertificateReloader.readAndWatch(site.tls(), loop, daemonLogger);
    } catch (IOException e) {
      close();
      throw e;
    }
    LeaseClock leaseClock = new LeaseClock(new MonotonicClock(), new SecureRandom());
    WatchdogFeeder watchdogFeeder =
        new WatchdogFeeder(
            this::healthCheck,
            this::hasShutDown,
            LeaseRequirement.in(site.dataFolder()),
            leaseClock,
            daemonLogger);
    MemberDependencies dependencies =
        parts.register(dependencyFactory.create(clock, watchdogFeeder::letExpire));
    NodeContext context = new NodeContext(site, loop, clock, new MonotonicClock(), daemonLogger);
    member =
        new ClusterMember(
            context,
            credentials,
            dependencies,
            watchdogFeeder,
            leaseClock,
            dependencyFactory.boot());
    ConnectionThreads connectionThreads = parts.register(new ConnectionThreads());
    NodeTransport nodeTransport;
    try {
      nodeTransport =
          parts.register(
              new NodeTransport(
                  site,
                  credentials,
                  ConnectionLimits.defaults().withWorkerNodes(site.workerNodes().size()),
                  connectionThreads,
                  loop,
                  member.nodeConnections(),
                  member::reachabilityChanged));
      connectionAcceptor.close();
      connect(site, nodeTransport);
      // The event loop ends before any part is closed that its tasks may use.
      parts.<AutoCloseable>register(() -> loop.runLastAndClose(this::closeMember));
      parts.register(watchdogFeeder);
      if (site.role() == PeerRole.MEMBER) {
        parts.register(
            AgentToolForwarder.start(
                site,
                loop,
                daemonLogger,
                member::toolRequestReceived,
                member::answerToolWithoutLeader));
        armWatchdog(watchdogFeeder, site.watchdogDevice(), dependencyFactory);
      }
    } catch (IOException | RuntimeException e) {
      closeMember();
      close();
      throw e;
    }
    loop.execute(
        () -> member.start(nodeTransport::timeSinceHeartbeat, nodeTransport::reachableTime));
    parts.register(MonitoringServer.start(context, credentials, member::health, member::observe));
  }

  private static List<Address> ownAddresses(SiteConfiguration site) {
    return site.member(site.node()).map(SiteConfiguration.Member::addresses).orElse(List.of());
  }

  private static void armWatchdog(
      WatchdogFeeder watchdogFeeder, @Nullable Path watchdog, DependencyFactory dependencyFactory)
      throws IOException {
    if (watchdog != null) {
      watchdogFeeder.arm(watchdog, dependencyFactory.watchdog(watchdog));
    }
  }

  private void closeMember() {
    try {
      member.close();
    } catch (IOException e) {
      daemonLogger.warn("error while closing: " + e.getMessage());
    }
  }

  private void connect(SiteConfiguration site, NodeTransport nodeTransport) throws IOException {
    ArpRetryInterval retryInterval = new ArpRetryInterval(NETWORK_SETTINGS, daemonLogger);
    SiteAdmission siteAdmission = new SiteAdmission(site);
    for (SiteConfiguration.Member each : site.members()) {
      if (each.name().equals(site.node())) {
        listen(
            each.addresses(),
            address -> nodeTransport.listenAfterStartup(address, siteAdmission),
            address -> {
              retryInterval.limitTo(site.heartbeat().interval(), address);
              return nodeTransport.listen(address, siteAdmission);
            });
        each.addresses()
            .forEach(address -> retryInterval.limitTo(site.heartbeat().interval(), address));
      } else if (siteAdmission.initiatesConnectionTo(each)) {
        nodeTransport.connectTo(each, MAX_RETRY_INTERVAL);
      }
    }
  }

  /**
   * Listens at each address that this machine has. If one is missing, such as that of a broken
   * network card, the member uses its other links, and tries again.
   *
   * @throws IOException if no address can be used
   */
  private void listen(List<Address> addresses, Listener first, Listener later) throws IOException {
    Map<Address, IOException> problems = new LinkedHashMap<>();
    for (Address address : addresses) {
      try {
        daemonLogger.log("listening at " + first.listen(address));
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
        .forEach(
            problem ->
                daemonLogger.warn(
                    "one link is missing, and is tried again: " + problem.getMessage()));
    new MissingAddressRetry(
            later,
            parts.register(new SystemTimer("listening")),
            status -> SystemdNotifier.showStatus(status, daemonLogger),
            daemonLogger)
        .start(problems.keySet());
  }

  private boolean hasShutDown() {
    return member.hasShutDown();
  }

  /** Creates a check whether the event loop runs a task within a time limit. */
  public BooleanSupplier healthCheck(Duration timeout) {
    return new HealthCheck(loop, new MonotonicClock(), timeout);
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

  /**
   * Asks the leader to move the resources of this node elsewhere.
   *
   * @return completes once no resource runs here any more
   */
  public CompletableFuture<Void> shutDownGracefully() {
    return member.shutDownGracefully();
  }

  /** Completes when an operator wants this node to leave the cluster. */
  public CompletableFuture<Void> stopRequested() {
    return member.stopRequested();
  }

  /**
   * Prepares the end of this process, after which a new one takes over the running resources.
   *
   * @return completes when another member leads and no agent changes a resource or fences a node
   */
  public CompletableFuture<Void> prepareRestart() {
    return member.prepareRestart();
  }

  /** Stops this daemon at once; resources on this node keep running. */
  @Override
  public void close() {
    parts.close();
  }
}
