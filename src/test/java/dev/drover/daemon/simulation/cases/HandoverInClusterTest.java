package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.model.task.Task;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperatorRequest;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.SiteConfiguration;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the handover on daemons in virtual time: its commands, its problems, and members without a
 * leader.
 */
@Tag(TestLevel.SWEEPS)
class HandoverInClusterTest {
  private static final GivenFile FILE = GivenFile.at("scenarios/handover/cluster.yaml");
  private static final Duration PAUSE = Duration.ofSeconds(20);
  private static final Map<String, String> ACCEPTING =
      Map.of("resource", "Peer", "accept-double-signing", "true");

  private static ScriptedCluster start(Setup.Feature... features) {
    Setup setup = Setup.of(1, FILE, Set.of(features));
    ScriptedCluster cluster = new ScriptedCluster(setup);
    cluster.boot(setup.machineNames().toArray(String[]::new));
    cluster.awaitLeader();
    cluster.runFor(PAUSE);
    cluster.succeed("config-apply", forced(FILE.text()));
    cluster.awaitRunning("peer", "node1");
    cluster.runFor(PAUSE);
    return cluster;
  }

  /** The simulated fence agent lacks the parameters of a real one. */
  private static Map<String, String> forced(String text) {
    return Map.of("name", "cluster.yaml", "text", text, "force", "yes");
  }

  private static String status(ScriptedCluster cluster) {
    return cluster.status().replaceAll("\\s+", " ");
  }

  @Test
  void operatorEndsAnOverdueWaitOnlyAfterAWarning() {
    try (ScriptedCluster cluster = start()) {
      cluster.begin(Step.Kind.HALT_CHAIN, "node1");
      cluster.cutPower("node1");
      cluster.awaitLog("peer on node2: waits for a block made after");
      assertThat(status(cluster))
          .contains("peer waits on node2 for a block made after")
          .doesNotContain("or node2 lags");
      cluster.runFor(Duration.ofSeconds(70));
      assertThat(status(cluster))
          .contains("The chain has halted, or node2 lags", "only idle", "can cost the stake")
          .doesNotContain("would not have to wait");

      CommandResponse warning = cluster.send("skip-wait", Map.of("resource", "peer"));
      assertThat(warning.succeeded()).isFalse();
      assertThat(warning.text()).contains("may take its stake", "--accept-double-signing");
      cluster.runFor(PAUSE);
      assertThat(cluster.countCalls("start peer node2")).isZero();

      // The test ends during this stop, because the signer would then really repeat a vote.
      cluster.machine("node2").services.callTimes.put("stop citizen", Duration.ofSeconds(15));
      assertThat(cluster.succeed("skip-wait", ACCEPTING))
          .contains("skipped the handover of peer to node2");
      cluster.awaitCall("stop citizen node2");
    }
  }

  /** Lets the signer wait on node2 for a halted chain, and returns what resumes the chain. */
  private static Runnable waitWithRareChecks(ScriptedCluster cluster) {
    cluster.succeed(
        "config-apply",
        forced(FILE.text().replace("interval: 2s", "interval: 10min, startup: 1s")));
    cluster.runFor(PAUSE);
    Runnable resume = cluster.begin(Step.Kind.HALT_CHAIN, "node1");
    cluster.succeed("amend", Operator.nodeAttribute("node1", "standby", "true"));
    cluster.awaitLog("peer on node2: waits for a block made after");
    return resume;
  }

  private static int countReads(ScriptedCluster cluster, Duration time) {
    int before = cluster.machine("node2").services.requests.readCount;
    cluster.runFor(time);
    return cluster.machine("node2").services.requests.readCount - before;
  }

  @Test
  void waitEndsWithItsBlockWhateverTheIntervalOfTheCheck() {
    try (ScriptedCluster cluster = start()) {
      waitWithRareChecks(cluster).run();

      cluster.runFor(Duration.ofSeconds(9));

      assertThat(cluster.countCalls("stop citizen node2")).as(cluster::log).isOne();
    }
  }

  @Test
  void extraReadsFailNoCheckAndEndWhenTheWaitIsOverdue() {
    try (ScriptedCluster cluster = start()) {
      waitWithRareChecks(cluster);
      cluster.machine("node2").services.requests.isRefusing = true;

      for (int second = 0; second < 60; second++) {
        assertThat(countReads(cluster, Duration.ofSeconds(1))).isBetween(1, 2);
      }
      cluster.runFor(Duration.ofSeconds(6));

      assertThat(countReads(cluster, PAUSE)).isZero();
      assertThat(cluster.countCalls("stop citizen node2")).isZero();
      assertThat(status(cluster)).contains("On node1, which signed last");
    }
  }

  @Test
  void waitIsNotSkippedWhileTheSignerMayRun() {
    try (ScriptedCluster cluster = start()) {
      cluster.machine("node1").services.callTimes.put("stop peer", Duration.ofSeconds(15));
      cluster.succeed("amend", Operator.nodeAttribute("node1", "standby", "true"));
      cluster.awaitCall("stop peer node1");
      assertThat(cluster.send("skip-wait", ACCEPTING).text())
          .contains("may still sign on another node");
    }
  }

  @Test
  void survivorRestartsTheSignerWithoutABlock() {
    try (ScriptedCluster cluster = start()) {
      cluster.begin(Step.Kind.HALT_CHAIN, "node1");
      cluster.begin(Step.Kind.DEVICE_FAILS, "node1");
      cluster.cutPower("node2");
      cluster.runFor(PAUSE);
      cluster.machine("node1").services.kill("peer");
      cluster.runFor(PAUSE);
      assertThat(cluster.countCalls("start peer node1")).as(cluster::log).isEqualTo(2);
    }
  }

  @Test
  void lastSignerResumesAfterALossOfQuorumButWaitsAfterAPowerLossOfAll() {
    try (ScriptedCluster cluster = start(Setup.Feature.WITNESS, Setup.Feature.SNAPSHOTS)) {
      Runnable resume = cluster.begin(Step.Kind.HALT_CHAIN, "node1");
      List<String> others = List.of("node2", Setup.WITNESS);
      others.forEach(name -> cluster.machine(name).powerOff());
      cluster.await("the signer stops", () -> !cluster.isRunning("peer", "node1"));
      cluster.boot("node2", Setup.WITNESS);
      cluster.awaitRunning("peer", "node1");
      cluster.runFor(PAUSE);

      others.forEach(name -> cluster.machine(name).powerOff());
      cluster.machine("node1").powerOff();
      cluster.boot("node1", "node2", Setup.WITNESS);
      // The follower is tried on node2 meanwhile.
      cluster.runFor(Duration.ofMinutes(5));
      assertThat(cluster.countCalls("start peer")).isEqualTo(2);
      assertThat(status(cluster))
          .contains("node1 signed last, but may have lost its newest blocks in a reboot");
      assertThat(cluster.send("skip-wait", Map.of("resource", "peer")).text())
          .contains("even with its record of signatures");

      resume.run();
      cluster.awaitRunning("peer", "node1");
    }
  }

  @Test
  void noNodeHasSignedLastAfterAnAcceptedLoss() {
    try (ScriptedCluster cluster = start()) {
      Runnable resume = cluster.begin(Step.Kind.HALT_CHAIN, "node1");
      cluster.machine("node1").powerOff();
      cluster.machine("node2").powerOff();
      cluster.boot("node1");
      cluster.runFor(PAUSE);
      cluster.succeed("fence-confirm", Map.of("node", "node2", "lose", "true"));
      cluster.runFor(PAUSE);
      assertThat(cluster.isRunning("citizen", "node1")).as(cluster::log).isTrue();
      assertThat(cluster.countCalls("start peer")).isOne();
      resume.run();
      cluster.awaitRunning("peer", "node1");
    }
  }

  @Test
  void replacedNodeHasNotSignedLastEvenBeforeItsSuccessorReportsABoot() {
    try (ScriptedCluster cluster = start()) {
      cluster.begin(Step.Kind.HALT_CHAIN, "node1");
      cluster.cutPower("node1");
      cluster.runFor(Duration.ofSeconds(100));
      var member =
          new SiteConfiguration.Member(
              "node1",
              List.of(new Address("192.0.2.77", 7800)),
              new Address("192.0.2.77", 7801),
              false);
      OperatorRequest.Encoded request =
          new OperatorRequest.ChangeNodes(
                  "node1", new NodeList.NewNode("node1", member, 1), true, true)
              .encode();

      cluster.succeed(request.verb(), request.arguments().values());

      cluster.awaitLog("node1 was removed from the cluster");
      assertThat(status(cluster)).contains("node1 signed last, but may have lost");
    }
  }

  @Test
  void blockTimeInTheFutureIsAProblem() {
    try (ScriptedCluster cluster = start()) {
      cluster.begin(Step.Kind.HALT_CHAIN, "node1");
      cluster.runFor(Duration.ofSeconds(5));
      cluster.succeed(
          "attribute-set", Map.of("node", "node2", "name", "block-time", "value", "4102444800000"));
      assertThat(status(cluster)).contains("node2 reports the block time 2100-01-01T00:00:00Z");
    }
  }

  @Test
  void optionIsRejectedIfInvalid() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      String text = cluster.configuration().replace("priority: 10", "x-drover-handover-margin: 5s");
      assertThat(
              cluster.send("config-apply", forced(text.replace("margin: 5s", "margin: 0s"))).text())
          .contains("expected more than 0");
    }
  }

  @Test
  void startThatWasPermittedBeforeARebootIsIgnoredAfterIt() {
    try (ScriptedCluster cluster = start()) {
      SimulatedMachine host = cluster.machine("node1");
      cluster.begin(Step.Kind.HALT_CHAIN, "node1");
      host.services.callTimes.put("start peer", Duration.ofSeconds(10));
      host.services.kill("peer");
      cluster.await("the peer restarts", () -> cluster.countCalls("start peer") == 2);
      OperationAssignment start =
          host.member().orElseThrow().nodeWorker().createReport().runningOperations().get(0);
      assertThat(start.operation().entry().task()).isEqualTo(Task.START);
      Runnable powerOn = cluster.cutPower("node1");
      cluster.runFor(PAUSE);
      powerOn.run();
      cluster.runFor(Duration.ofSeconds(60));

      ClusterMember member = host.member().orElseThrow();
      ClusterMessage late =
          new ClusterMessage.OperationAssignmentMessage(start.withToken(new LeaderToken(9, 9, 1)));
      member.loop().execute(() -> member.nodeWorker().handleMessage("node2", late));
      cluster.runFor(Duration.ofSeconds(2));

      assertThat(cluster.countCalls("start peer")).isEqualTo(2);
    }
  }
}
