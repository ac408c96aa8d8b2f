package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Calls the leader directly, to give it events in an order that a story reaches only by chance. */
class LeaderRaceTest {
  private static final Duration DELIVERY_TIME = Duration.ofSeconds(1);

  private final ScriptedCluster cluster = new ScriptedCluster(Setup.of(1, 1));
  private final List<ClusterMessage> messages = new ArrayList<>();
  private ActiveLeader leader;

  @BeforeEach
  void startWebOnWorker() {
    cluster.start(cluster.configuration().replace("web, on: n1", "web, on: w1"));
    cluster.machine("w1").services.callTimes.put("stop web", Duration.ofSeconds(3));
    cluster.simulation.network.messageFilter = messages::add;
    leader = cluster.machine("n1").member().orElseThrow().activeLeader();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void resultOfLostNodeIsNotConfirmed() {
    beginStop();
    // Without a decision, the node is neither fenced nor asked for a report.
    leader.clusterController().pausePlanning();
    leader.declareLost("w1");

    cluster.await(
        "the result arrives",
        () -> messages.stream().anyMatch(ClusterMessage.OperationResultMessage.class::isInstance));
    commit();

    assertThat(messages).noneMatch(ClusterMessage.ResultsCommitted.class::isInstance);
  }

  @Test
  void repetitionIsDroppedAfterANewDecision() {
    OperationAssignment stop = beginStop();
    leader.reassignOperation(stop.withToken(leader.token()));
    commit();
    assertThat(messages).anyMatch(ClusterMessage.OperationAssignmentMessage.class::isInstance);
    messages.clear();

    LeaderToken before = leader.token();
    leader.reassignOperation(stop.withToken(before));
    leader
        .clusterController()
        .changeStatus(
            status -> status.node("n1").attributes().put("standby", "true"), "standby", now());
    commit();

    assertThat(leader.token()).isGreaterThan(before);
    assertThat(messages).noneMatch(ClusterMessage.OperationAssignmentMessage.class::isInstance);
  }

  @Test
  void operationThatCannotBeSentDoesNotFail() {
    cluster.cutPower("w1");
    cluster.assertFenced("w1");

    // The node has booted and reported, and its connection is gone again.
    leader
        .clusterController()
        .nodeReported(new NodeReport("w1", "new daemon", List.of(), List.of()), now());
    List<OperationAssignment> probes = leader.clusterController().pendingOperations();
    cluster.runFor(DELIVERY_TIME);

    assertThat(leader.clusterController().pendingOperations()).isNotEmpty().isEqualTo(probes);
  }

  @Test
  void fencingThatIsCancelledBeforeItsCommitIsNotSent() {
    Runnable recover = cluster.begin(Step.Kind.HANG_DISK, "n1");
    leader.declareLost("w1");
    assertThat(leader.runningFencing()).hasSize(1);

    leader.announceLeadership("w1");
    cluster.runFor(DELIVERY_TIME);
    recover.run();

    cluster.assertFenced();
  }

  private Instant now() {
    return cluster.simulation.startTime.plus(cluster.now());
  }

  private OperationAssignment beginStop() {
    cluster.begin(Step.Kind.MOVE, "n1", "web");
    cluster.awaitCall("stop web w1");
    messages.clear();
    return leader.clusterController().pendingOperations().get(0);
  }

  /** Appends a state, so that the messages that wait for a commit are sent. */
  private void commit() {
    leader.replicate(leader.clusterController().state(), List.of());
    cluster.runFor(DELIVERY_TIME);
  }

  @Test
  void timeToReportDoesNotPassWhileTheLeaderIsPaused() {
    ClusterMember member = cluster.machine("n1").member().orElseThrow();
    cluster.simulation.network.messageFilter = message -> false;
    member.stopDeciding();
    member.resumeDeciding();
    cluster.runFor(DELIVERY_TIME);

    cluster.beginFor(Step.Kind.PAUSE_DAEMON, "n1", Duration.ofSeconds(25));
    cluster.runFor(Duration.ofSeconds(26));
    cluster.simulation.network.messageFilter = null;

    cluster.assertFenced();
    assertThat(cluster.log()).doesNotContain("without a report", "w1: lost");
  }

  @Test
  void workerThatStandsStillHasMoreTimeThanOneThatHasExited() {
    cluster.beginFor(Step.Kind.PAUSE_DAEMON, "w1", Duration.ofSeconds(29));

    cluster.assertFenced();
  }
}
