package dev.drover.daemon;

import dev.drover.daemon.command.agents.AgentToolForwarder;
import dev.drover.daemon.command.agents.AgentToolHandler;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.Machine;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeDirectory;
import dev.drover.daemon.execution.LatestLeaderFile;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.execution.OperationLog;
import dev.drover.daemon.membership.LastContactFile;
import dev.drover.daemon.messaging.MessageHandlers;
import dev.drover.daemon.messaging.MessageSender;
import dev.drover.daemon.messaging.Messaging;
import dev.drover.daemon.messaging.NodeConnections;
import dev.drover.daemon.messaging.NodeTransport;
import dev.drover.daemon.messaging.PendingRequests;
import dev.drover.daemon.metrics.MonitoringServer;
import dev.drover.daemon.metrics.NodeHealth;
import dev.drover.daemon.watchdog.WatchdogLeaseRequester;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.MemberRequest;
import dev.drover.protocol.MemberRequest.AnnounceExit;
import dev.drover.protocol.MemberRequest.NodeQuestion;
import dev.drover.protocol.MemberRequest.ShowCondition;
import dev.drover.protocol.MemberRequest.StopDaemon;
import dev.drover.protocol.MemberRequests;
import dev.drover.transport.Connection;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a worker node: connects to every member, and carries out the operations that the leader
 * assigns. Results are kept until a leader has replicated them.
 *
 * <p>A worker node has no copy of the cluster's state, so it cannot decide by rules what to stop if
 * no member is reachable. It keeps all resources running and monitored. If all members are down,
 * nothing has started elsewhere; if only this node is cut off, the members fence it before they
 * start anything elsewhere.
 *
 * <p>If the node has promised a leader to reset itself, its watchdog does so when it is cut off.
 * For a node that no device can fence, an operator sets a time after which it reboots its machine.
 * After that time the operator can confirm that the node is down.
 */
public final class WorkerDaemon implements Daemon {
  /** Longer than among members, because many worker nodes connect at once after an outage. */
  private static final Duration MAX_RETRY_INTERVAL = Duration.ofSeconds(3);

  /** Longer than a leader takes; a lost leader does not respond at all. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  /** How long a restarted daemon may take to reach a member before its machine reboots. */
  private static final Duration MAX_CONNECT_TIME = Duration.ofSeconds(10);

  private static final Duration CONTACT_STORE_INTERVAL = Duration.ofSeconds(2);

  private final @Nullable Duration rebootAfter;
  private final NodeRuntime runtime;
  private final DaemonLogger daemonLogger;
  private final NodeContext context;
  private final NodeWorker nodeWorker;

  /** Writes the files that are synced, so that a disk that hangs does not block the event loop. */
  private final Executor fileWriter;

  private final LatestLeaderFile latestLeaderFile;
  private final LastContactFile lastContactFile;

  private final WatchdogLeaseRequester leaseRequester;
  private final MessageSender messageSender;
  private final PendingRequests pendingRequests;

  private final String node;

  private final Set<PeerIdentity> reachableMembers = new HashSet<>();

  /** Counts the changes of reachability, so that a delayed reboot notices a reconnect. */
  private long changeCount;

  private void sendToolRequest(Map<String, String> arguments, Consumer<CommandResponse> respond) {
    askLeader(
        new ClusterMessage.CommandRequest(0, node, AgentToolHandler.VERB, arguments), respond);
  }

  private void askLeader(ClusterMessage.CommandRequest request, Consumer<CommandResponse> respond) {
    String leader = nodeWorker.leader();
    if (leader == null) {
      respond.accept(CommandResponse.unavailable("the cluster has no leader"));
    } else {
      pendingRequests.send(leader, request, respond);
    }
  }

  /**
   * Starts a worker node.
   *
   * @param environment is closed together with the daemon
   * @param rebootAfter how long after the last member became unreachable this machine reboots; null
   *     if it does not
   * @throws IOException if the watchdog cannot be armed
   */
  public WorkerDaemon(
      SiteConfiguration site,
      DaemonEnvironment environment,
      @Nullable Duration rebootAfter,
      DaemonLogger daemonLogger)
      throws IOException {
    this.rebootAfter = rebootAfter;
    this.daemonLogger = daemonLogger;
    this.node = site.node();
    this.runtime = new NodeRuntime(site, environment, daemonLogger, this::hasShutDown);
    this.context = runtime.context;

    Machine machine = context.machine();
    fileWriter = machine.newThread("files");
    Messaging messaging = Messaging.create(context, new MemberListener(), RESPONSE_TIMEOUT);
    messageSender = messaging.sender();
    pendingRequests = messaging.pendingRequests();

    nodeWorker = runtime.parts.register(runtime.createWorker(messageSender, OperationLog.NONE));
    latestLeaderFile = new LatestLeaderFile(site.dataFolder(), fileWriter, daemonLogger);
    lastContactFile =
        new LastContactFile(
            site.dataFolder(),
            machine.bootId(),
            machine::uptime,
            machine.newThread("last-contact"),
            daemonLogger);
    nodeWorker.executor().acceptLeader(latestLeaderFile.token());
    leaseRequester =
        new WatchdogLeaseRequester(
            node,
            nodeWorker::executor,
            runtime.watchdogFeeder,
            runtime.leaseClock,
            (leader, token) -> true,
            messageSender::send);
    try {
      runtime.armWatchdog();
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
    NodeTransport transport =
        runtime.parts.register(
            new NodeTransport(
                context,
                environment.connector(),
                messaging.connections(),
                this::reachabilityChanged));
    runtime.startAgents(
        nodeWorker,
        new AgentToolForwarder(context, this::sendToolRequest, null, nodeWorker::failResource));
    Runnable dial =
        () ->
            transport.connectTo(
                context.site().members().stream().filter(member -> !member.isWitness()).toList(),
                MAX_RETRY_INTERVAL);
    context.nodes().onChange(list -> dial.run());
    dial.run();
    if (rebootAfter != null) {
      watchContact(rebootAfter);
    }
    runtime.shrinkHeapWhenQuiet();
    runtime.parts.register(
        MonitoringServer.start(context, environment::condition, this::health, null));
  }

  private boolean hasShutDown() {
    return nodeWorker.isShutDown();
  }

  private NodeHealth health() {
    String leader = nodeWorker.leader();
    boolean isLed = reachableMembers.stream().anyMatch(member -> member.name().equals(leader));
    return new NodeHealth(
        isLed ? leader : null, null, null, nodeWorker.executor().servingRoles(), false);
  }

  /** Handles the messages of members, and rejects those that are not for worker nodes. */
  private final class MemberListener implements NodeConnections.NodeListener {
    private final MessageHandlers handlers = new MessageHandlers();

    private MemberListener() {
      handlers.register(
          CommandResponse.class,
          (from, connection, message) -> pendingRequests.responseReceived(from.name(), message));
      handlers.register(
          ClusterMessage.CommandRequest.class,
          (from, connection, message) -> commandReceived(from, message));
      handlers.register(
          ClusterMessage.NodeListMessage.class,
          (from, connection, message) -> context.nodes().adopt(message.nodes(), fileWriter));
      register(ClusterMessage.LeaseGrant.class);
      register(ClusterMessage.LeaderAnnouncement.class);
      register(ClusterMessage.OperationAssignmentMessage.class);
      register(ClusterMessage.ResultsCommitted.class);
      register(ClusterMessage.FencedNotice.class);
      register(ClusterMessage.ShutdownConfirmation.class);
    }

    private <M extends ClusterMessage> void register(Class<M> type) {
      handlers.register(
          type,
          (from, connection, message) -> {
            if (!leaseRequester.handleMessage(from.name(), message)) {
              nodeWorker.handleMessage(from.name(), message);
            }
          });
    }

    private void commandReceived(PeerIdentity from, ClusterMessage.CommandRequest command) {

      Consumer<CommandResponse> respond =
          response ->
              messageSender.send(
                  from.name(),
                  new CommandResponse(command.requestId(), response.exitCode(), response.text()));
      MemberRequest request = MemberRequests.read(command);
      if (request instanceof ShowCondition) {
        respond.accept(CommandResponse.ok(runtime.environment.condition().toText()));
      } else if (request instanceof StopDaemon stop) {
        runtime.stopRequests.handle(stop, command.requester(), respond);
      } else if (request instanceof NodeQuestion question) {
        runtime.agentQuestions.handle(question, respond);
      } else {
        logRejected(from, command);
      }
    }

    @Override
    public void connected(PeerIdentity peer, String host) {
      // The leader announces itself, and then receives a report.
    }

    @Override
    public void disconnected(PeerIdentity peer, boolean isClosedByPeer) {
      nodeWorker.disconnected(peer.name());
      pendingRequests.abandon(AgentToolHandler.VERB, peer.name()::equals);
    }

    @Override
    public void messageReceived(
        PeerIdentity from, @Nullable Connection connection, ClusterMessage message) {
      if (from.role() != PeerRole.MEMBER || !handlers.handle(from, connection, message)) {
        logRejected(from, message);
      }
      latestLeaderFile.update(nodeWorker.latestLeaderToken());
      pendingRequests.abandon(AgentToolHandler.VERB, other -> !other.equals(nodeWorker.leader()));
    }

    private void logRejected(PeerIdentity from, ClusterMessage message) {
      daemonLogger.warn(
          from.uri()
              + " sent a message that worker nodes do not accept: "
              + message.getClass().getSimpleName());
    }
  }

  /**
   * Lets this machine reboot if it stays cut off. If an earlier daemon reached a member since the
   * machine's boot, services may be running, and the time since then counts.
   */
  private void watchContact(Duration timeout) {
    Duration connectTime = timeout.compareTo(MAX_CONNECT_TIME) < 0 ? timeout : MAX_CONNECT_TIME;
    lastContactFile
        .timeSinceContact()
        .map(timeout::minus)
        .map(remaining -> remaining.compareTo(connectTime) < 0 ? connectTime : remaining)
        .ifPresent(remaining -> context.loop().schedule(remaining, () -> reboot(0)));
    context
        .loop()
        .repeat(
            CONTACT_STORE_INTERVAL,
            () -> {
              if (!reachableMembers.isEmpty() && !nodeWorker.isShutDown()) {
                lastContactFile.store();
              }
            });
  }

  private void reachabilityChanged(PeerIdentity peer, boolean isReachable) {
    if (isReachable) {
      daemonLogger.log(peer.name() + " is reachable");
      reachableMembers.add(peer);
      changeCount++;
      return;
    }
    daemonLogger.warn(peer.name() + " is unreachable");
    context.statistics().heartbeatsLost(peer.name());
    reachableMembers.remove(peer);
    if (!reachableMembers.isEmpty()) {
      return;
    }
    long count = ++changeCount;
    daemonLogger.warn("no member is reachable: resources on this node keep running");
    if (rebootAfter != null && !nodeWorker.isShutDown()) {
      lastContactFile.store();
      context.loop().schedule(rebootAfter, () -> reboot(count));
    }
  }

  private void reboot(long count) {
    if (count == changeCount) {
      daemonLogger.warn("no member was reachable for " + rebootAfter + ": this machine reboots");
      runtime.rebootOrPowerOff("reboot");
    }
  }

  @Override
  public BooleanSupplier healthCheck(Duration timeout) {
    return runtime.healthCheck(timeout);
  }

  /** A worker node has no log to open, and decides nothing. */
  @Override
  public boolean isStarting() {
    return false;
  }

  /** Returns the latest token of a leader that this node has accepted. */
  LeaderToken latestLeaderToken() {
    return nodeWorker.latestLeaderToken();
  }

  @Override
  public CompletableFuture<Void> shutDownGracefully(Duration timeLimit) {
    return nodeWorker.requestShutdown().thenCompose(stopped -> lastContactFile.delete());
  }

  @Override
  public CompletableFuture<Throwable> internalError() {
    return runtime.context.loop().internalError();
  }

  @Override
  public CompletableFuture<Void> stopRequested() {
    return runtime.stopRequests.stopRequested();
  }

  @Override
  public CompletableFuture<Void> prepareRestart() {
    return awaitIdle()
        .thenComposeAsync(idle -> announceExit(), context.loop())
        .thenCompose(announced -> awaitIdle());
  }

  private CompletableFuture<Void> awaitIdle() {
    return context.loop().waitUntil(() -> !nodeWorker.isChangingResources());
  }

  /**
   * Tells all members that the next exit is no crash, because any of them may lead before the next
   * daemon connects.
   */
  private CompletableFuture<Void> announceExit() {
    return CompletableFuture.allOf(
        reachableMembers.stream()
            .map(PeerIdentity::name)
            .sorted()
            .map(this::announceExitTo)
            .toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Void> announceExitTo(String member) {
    CompletableFuture<Void> answered = new CompletableFuture<>();
    pendingRequests.send(
        member, new AnnounceExit().sentFor(node), response -> answered.complete(null));
    return answered;
  }

  @Override
  public void close() {
    runtime.close();
  }

  @Override
  public NodeDirectory nodes() {
    return runtime.context.nodes();
  }
}
