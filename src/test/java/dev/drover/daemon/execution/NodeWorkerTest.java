package dev.drover.daemon.execution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.daemon.TestCluster;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.FixedClockMachine;
import dev.drover.daemon.core.LocalMachine;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.core.TestContexts;
import dev.drover.daemon.messaging.MessageSender;
import dev.drover.daemon.messaging.NodeConnections;
import dev.drover.daemon.noquorum.LocalController;
import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.TimeoutAdvisor;
import dev.drover.executor.UnitWatch;
import dev.drover.executor.signer.HiddenDatabases;
import dev.drover.format.DaemonThreads;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.levels.TestLevel;
import dev.drover.model.AgentId;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.PlannedOperation;
import dev.drover.transport.Connection;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests when a node may shut down, and how it answers outdated operations. */
@Tag(TestLevel.REAL)
class NodeWorkerTest {
  private static final LeaderToken LEADER = new LeaderToken(1, 5, 3);

  private static final String CLUSTER =
      """
      cluster: ring
      options: {fencing-enabled: false}
      nodes: [a, b]
      resources:
        - {primitive: web, agent: "ocf:test:service"}
        - {primitive: ledger, agent: "ocf:test:service", options: {is-managed: false}}
      """;

  @TempDir Path folder;

  private final StringWriter log = new StringWriter();
  private final DaemonLogger daemonLogger = new DaemonLogger(new PrintWriter(log, true));
  private final List<String> startedCalls = new CopyOnWriteArrayList<>();

  /** The exit code of each agent call; a call without one stays pending. */
  private final Map<String, Integer> exitCodes = new HashMap<>();

  private final List<Consumer<AgentResult>> pendingCalls = new CopyOnWriteArrayList<>();

  /** The messages that the node sends to itself while it is the leader. */
  private final List<ClusterMessage> messagesToSelf = new CopyOnWriteArrayList<>();

  private final class Leader implements NodeConnections.NodeListener {
    @Override
    public void connected(PeerIdentity peer, String host) {}

    @Override
    public void disconnected(PeerIdentity peer, boolean there) {}

    @Override
    public void messageReceived(
        PeerIdentity from, @Nullable Connection over, ClusterMessage message) {
      messagesToSelf.add(message);
    }
  }

  private ResourceAgent.RunningCall startAgent(AgentCall call, Consumer<AgentResult> whenEnded) {
    String name = call.task() + " " + call.resource();
    startedCalls.add(name);
    Integer answer = exitCodes.get(name);
    if (answer == null) {
      pendingCalls.add(whenEnded);
    } else {
      whenEnded.accept(result(answer));
    }
    return () -> {};
  }

  private static AgentResult result(int rc) {
    return new AgentResult(OperationResult.exited(rc), "", Duration.ZERO);
  }

  private NodeWorker newWorker(TestCluster cluster, NodeEventLoop loop) {
    SiteConfiguration site = cluster.site("a", PeerRole.MEMBER);
    MessageSender messageSender = new MessageSender(site.identity(), loop, null, new Leader());
    NodeContext context = TestContexts.of(site, loop, new LocalMachine(), daemonLogger);
    return new NodeWorker(
        context,
        this::startAgent,
        UnitWatch.NONE,
        TimeoutAdvisor.ASSUMING,
        new HiddenDatabases(),
        StartRecords.of(context),
        readActivations(),
        messageSender,
        OperationLog.NONE);
  }

  private UnconfirmedActivations readActivations() {
    return new UnconfirmedActivationFiles(folder.resolve("activations"), daemonLogger);
  }

  private static OperationAssignment stopOperation() {
    return operation(Task.STOP);
  }

  static OperationAssignment operation(Task task) {
    AgentId agent = new AgentId("ocf", "test", "service");
    OperationHistoryWriter.HistoryEntry entry =
        OperationHistoryWriter.HistoryEntry.simple("web", "web", agent, task, 0, 0);
    PlannedOperation plannedOperation =
        new PlannedOperation("a", false, entry, false, null, false, Map.of());
    return new OperationAssignment(
        LEADER,
        1,
        plannedOperation,
        new PlannedAgentCall(agent, Map.of(), Map.of(), 0, 1000, "x", null));
  }

  /** Waits until the event loop has run all earlier tasks, and the tasks that these have added. */
  private static void drain(NodeEventLoop loop) throws Exception {
    for (int i = 0; i < 2; i++) {
      CompletableFuture<Void> done = new CompletableFuture<>();
      loop.execute(() -> done.complete(null));
      done.get(30, TimeUnit.SECONDS);
    }
  }

  @Test
  void ignoresConfirmationForAnEarlierDaemon() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b");
        NodeEventLoop loop = new NodeEventLoop(DaemonThreads.scheduler("events"), daemonLogger);
        NodeWorker worker = newWorker(cluster, loop)) {
      loop.execute(
          () -> worker.handleMessage("b", new ClusterMessage.ShutdownConfirmation("a", false)));
      CompletableFuture<Void> shutdown = worker.requestShutdown();
      drain(loop);
      assertFalse(shutdown.isDone());
    }
  }

  @Test
  void resumesNothingBeforeTheDaemonIsReady() throws Exception {
    readActivations().keep(operation(Task.START));
    try (TestCluster cluster = new TestCluster(folder, "a", "b");
        NodeEventLoop loop = new NodeEventLoop(DaemonThreads.scheduler("events"), daemonLogger);
        NodeWorker worker = newWorker(cluster, loop)) {
      drain(loop);
      assertEquals(List.of(), startedCalls);
      worker.resumeActivations();
      drain(loop);
      assertEquals(List.of("monitor web"), startedCalls);
    }
  }

  @Test
  void resetLeavesNothingToResume() throws Exception {
    readActivations().keep(operation(Task.START));
    try (TestCluster cluster = new TestCluster(folder, "a", "b");
        NodeEventLoop loop = new NodeEventLoop(DaemonThreads.scheduler("events"), daemonLogger);
        NodeWorker worker = newWorker(cluster, loop)) {
      worker.resumeActivations();
      loop.execute(worker::reset);
      drain(loop);
      pendingCalls.get(0).accept(result(0));
      drain(loop);
      assertEquals(List.of(), readActivations().all());
    }
  }

  @Test
  void deletedResourceLeavesNothingToResume() throws Exception {
    readActivations().keep(operation(Task.START));
    try (TestCluster cluster = new TestCluster(folder, "a", "b");
        NodeEventLoop loop = new NodeEventLoop(DaemonThreads.scheduler("events"), daemonLogger);
        NodeWorker worker = newWorker(cluster, loop)) {
      loop.execute(() -> worker.executor().startOperation(operation(Task.DELETE)));
      drain(loop);
      assertEquals(List.of(), readActivations().all());
    }
  }

  @Test
  void shutdownWaitsForRunningStop() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b");
        NodeEventLoop loop = new NodeEventLoop(DaemonThreads.scheduler("events"), daemonLogger);
        NodeWorker worker = newWorker(cluster, loop)) {
      var unused = worker.requestShutdown();
      loop.execute(() -> {
        worker.handleMessage("b", new ClusterMessage.OperationAssignmentMessage(stopOperation()));
        worker.handleMessage("b", new ClusterMessage.ShutdownConfirmation("a", false));
      });
      drain(loop);
      assertEquals(List.of("stop web"), startedCalls);
      assertFalse(worker.isShutDown(), "the agent has not ended");
      pendingCalls.get(0).accept(result(0));
      drain(loop);
      assertTrue(worker.isShutDown());
    }
  }

  @Test
  void outdatedOperationIsAnsweredWithReport() throws Exception {
    LeaderToken later = LEADER.next();
    try (TestCluster cluster = new TestCluster(folder, "a", "b");
        NodeEventLoop loop = new NodeEventLoop(DaemonThreads.scheduler("events"), daemonLogger);
        NodeWorker worker = newWorker(cluster, loop)) {
      loop.execute(() -> worker.handleMessage("a", new ClusterMessage.LeaderAnnouncement(later)));
      drain(loop);
      messagesToSelf.clear();
      loop.execute(() ->
          worker.handleMessage(
              "a", new ClusterMessage.OperationAssignmentMessage(stopOperation())));
      drain(loop);
      assertEquals(List.of(), startedCalls);
      assertEquals(1, messagesToSelf.size());
      assertInstanceOf(ClusterMessage.NodeReportMessage.class, messagesToSelf.get(0));

      loop.execute(() ->
          worker.handleMessage(
              "b", new ClusterMessage.LeaderAnnouncement(new LeaderToken(1, 6, 0))));
      loop.execute(() ->
          worker.handleMessage(
              "a", new ClusterMessage.OperationAssignmentMessage(stopOperation())));
      drain(loop);
      assertEquals(1, messagesToSelf.size(), "the previous leader gets no report");
    }
  }

  @Test
  void leaderlessShutdownProbesAndStopsResources() throws Exception {
    exitCodes.putAll(Map.of("monitor web", 0, "monitor ledger", 0, "stop web", 0));
    ClusterState state = ClusterFileReader.read(CLUSTER, "cluster.yaml");
    InstantSource clock = InstantSource.fixed(Instant.parse("2026-05-04T10:00:00Z"));
    try (TestCluster cluster = new TestCluster(folder, "a", "b");
        NodeEventLoop loop = new NodeEventLoop(DaemonThreads.scheduler("events"), daemonLogger);
        NodeWorker worker = newWorker(cluster, loop)) {
      SiteConfiguration site = cluster.site("a", PeerRole.MEMBER);
      loop.execute(() ->
          LocalController.shutDown(
              TestContexts.of(site, loop, new FixedClockMachine(clock), daemonLogger),
              worker,
              SchedulerLoader.create(Path.of("rules"))::decideWithAgentCalls,
              state));
      worker.requestShutdown().get(60, TimeUnit.SECONDS);
    }
    assertTrue(
        startedCalls.containsAll(List.of("monitor web", "monitor ledger", "stop web")),
        log::toString);
    assertFalse(startedCalls.contains("stop ledger"), log::toString);
    assertTrue(log.toString().contains("(ledger left running"), log::toString);
  }
}
