package dev.drover.daemon.pair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.ClusterController;
import dev.drover.controller.TransitionListener;
import dev.drover.controller.TransitionPlanner;
import dev.drover.controller.dispatch.ActionDispatcher;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.daemon.TestCluster;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.FixedClockMachine;
import dev.drover.daemon.core.LocalMachine;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.core.TestContexts;
import dev.drover.daemon.execution.NodeWorker;
import dev.drover.daemon.execution.OperationLog;
import dev.drover.daemon.execution.StartRecords;
import dev.drover.daemon.execution.UnconfirmedActivations;
import dev.drover.daemon.messaging.MessageSender;
import dev.drover.executor.TimeoutAdvisor;
import dev.drover.executor.UnitWatch;
import dev.drover.executor.signer.HiddenDatabases;
import dev.drover.format.DaemonThreads;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OperationResult;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import dev.drover.state.StatusDraft;
import dev.drover.transport.peer.PeerRole;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stops resources on node b while node a is being fenced. */
@Tag(TestLevel.REAL)
class SurvivorControllerTest {
  private static final TransitionPlanner PLANNER =
      SchedulerLoader.create(Path.of("rules"))::decideWithAgentCalls;
  private static final Instant NOW = Instant.parse("2026-05-04T10:00:00Z");
  private static final LeaderToken LEADER = new LeaderToken(1, 5, 3);

  /** The guest runs on b, until the test puts b in standby. */
  private static final String CLUSTER =
      """
      cluster: ring
      nodes: [a, b]
      resources:
        - primitive: web
          agent: ocf:test:service
        - GUEST
        - primitive: power
          agent: stonith:fence_ring
          parameters: {pcmk_host_list: "a,b"}
      constraints:
        - {locate: web, on: a, score: 50}
        - {colocate: guest, with: web, score: -INFINITY}
        - {order: [stop guest, start web], symmetrical: false}
      """;

  @TempDir Path folder;

  /** Runs a cluster in which all operations succeed at once. */
  private static final class ImmediateDispatcher implements ActionDispatcher {
    private final Deque<OperationAssignment> pending = new ArrayDeque<>();
    private final Map<String, Long> serials = new HashMap<>();

    static ClusterState settledState(String yaml, String boot) throws Exception {
      ImmediateDispatcher dispatcher = new ImmediateDispatcher();
      ClusterController clusterController =
          new ClusterController(
              PLANNER,
              dispatcher,
              TransitionListener.NONE,
              new LeaderToken(1, 1, 0),
              ClusterFileReader.read(yaml, "cluster.yaml"));
      for (String node : List.of("a", "b")) {
        clusterController.nodeReported(new NodeReport(node, boot, List.of(), List.of()), NOW);
      }
      clusterController.start(NOW);
      for (OperationAssignment next = dispatcher.pending.poll();
          next != null;
          next = dispatcher.pending.poll()) {
        long serial = dispatcher.serials.merge(next.operation().node(), 1L, Long::sum);
        OperationResult result = OperationResult.exited(next.operation().entry().expectedRc());
        clusterController.resultReceived(new OperationReport(serial, false, next, result), NOW);
      }
      return clusterController.state();
    }

    @Override
    public void startOperation(OperationAssignment assignment) {
      pending.add(assignment);
    }

    @Override
    public void startFencing(FencingAssignment assignment) {
      throw new AssertionError("no node is to be fenced");
    }

    @Override
    public void cancelFencing(FencingAssignment assignment) {
      throw new AssertionError("no fencing was requested");
    }

    @Override
    public void notifyFencedNode(String node) {
      throw new AssertionError("no node was fenced");
    }

    @Override
    public void confirmShutdown(String node) {
      throw new AssertionError("no node shuts down");
    }

    @Override
    public void replicate(ClusterState state, List<EventLine> eventLines) {
      // Only the final state is used.
    }
  }

  @Test
  void acceptsLeaderAfterPrimitiveStopped() throws Exception {
    acceptsLeaderAfterStop("{primitive: guest, agent: ocf:test:service}");
  }

  @Test
  void acceptsLeaderAfterCloneStopped() throws Exception {
    acceptsLeaderAfterStop("{clone: guest, of: {primitive: inner, agent: ocf:test:service}}");
  }

  private void acceptsLeaderAfterStop(String guest) throws Exception {
    StringWriter log = new StringWriter();
    DaemonLogger daemonLogger = new DaemonLogger(new PrintWriter(log, true));
    List<String> calls = new ArrayList<>();
    try (TestCluster cluster = new TestCluster(folder, "a", "b");
        NodeEventLoop loop = new NodeEventLoop(DaemonThreads.scheduler("retreat"), daemonLogger);
        NodeWorker work =
            new NodeWorker(
                TestContexts.of(
                    cluster.site("b", PeerRole.MEMBER), loop, new LocalMachine(), daemonLogger),
                (call, ended) -> {
                  calls.add(call.task() + " " + call.resource());
                  return () -> {};
                },
                UnitWatch.NONE,
                TimeoutAdvisor.ASSUMING,
                new HiddenDatabases(),
                StartRecords.of(
                    TestContexts.of(
                        cluster.site("b", PeerRole.MEMBER),
                        loop,
                        new LocalMachine(),
                        daemonLogger)),
                UnconfirmedActivations.NONE,
                new MessageSender(cluster.site("b", PeerRole.MEMBER).identity(), loop, null, null),
                OperationLog.NONE)) {
      ClusterState state =
          ImmediateDispatcher.settledState(
              CLUSTER.replace("GUEST", guest), work.executor().daemonStartId());
      StatusDraft inStandby = new StatusDraft(state);
      inStandby.node("b").attributes().put("standby", "true");
      CompletableFuture<Boolean> accepted = new CompletableFuture<>();
      loop.execute(() -> {
        work.executor().acceptLeader(LEADER);
        SurvivorController survivor =
            new SurvivorController(
                TestContexts.of(
                    cluster.site("b", PeerRole.MEMBER),
                    loop,
                    new FixedClockMachine(() -> NOW),
                    daemonLogger),
                work,
                PLANNER,
                inStandby.toState(),
                "a",
                () -> true);
        survivor.start(CompletableFuture.completedFuture(true));
        survivor.end();
        accepted.complete(work.executor().acceptLeader(LEADER.next()));
      });
      assertTrue(accepted.get(30, TimeUnit.SECONDS), "the leader of the old term is rejected");
    }
    String inner = guest.contains("inner") ? "inner" : "guest";
    assertEquals(List.of("stop " + inner), calls);
    assertTrue(log.toString().contains(inner + " on b: stop requested"), log.toString());
  }
}
