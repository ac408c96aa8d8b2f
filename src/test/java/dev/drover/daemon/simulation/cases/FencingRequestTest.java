package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the requests of {@code stonith fence}, and other fencing of a member that still answers. */
@Tag(TestLevel.SWEEPS)
class FencingRequestTest {
  private static String fence(ScriptedCluster cluster, String node) {
    String member = node.equals("n1") ? "n2" : "n1";
    CommandResponse response = cluster.sendTo(member, "fence-node", Map.of("node", node));
    boolean isPending = response.succeeded();
    for (int i = 0; i < 100 && isPending; i++) {
      cluster.runFor(Duration.ofSeconds(1));
      response = cluster.sendTo(member, "fence-result", Map.of("node", node));
      isPending = response.exitCode() == CommandResponse.UNAVAILABLE;
    }
    return response.text();
  }

  @ParameterizedTest
  @CsvSource({"2, true", "2, false", "3, true", "3, false"})
  void memberIsFencedInTheNameOfTheOperator(int members, boolean isLeader) {
    try (ScriptedCluster cluster =
        ScriptedCluster.started(members, Feature.FENCING_OFF, Feature.PRIORITY_DELAY)) {
      cluster.runFor(Duration.ofSeconds(10));
      String node = isLeader ? cluster.awaitLeader() : cluster.awaitFollower();
      assertThat(fence(cluster, node)).as(cluster::log).startsWith(node + " was fenced");
      assertThat(cluster.simulation.powerSwitch.fencedNodes).containsOnly(node);
      cluster.awaitRunningElsewhere("web", node);
      assertThat(cluster.events()).containsPattern("op\\d+x: requested the fencing of " + node);
      assertThat(fence(cluster, node)).contains("offline already");
      assertThat(cluster.send("fence-node", Map.of("node", cluster.awaitLeader())).text())
          .contains("no quorum");
    }
  }

  @ParameterizedTest
  @CsvSource({"2, true, 0", "2, false, 0", "2, true, 8", "2, false, 8", "3, true, 8", "5, true, 8"})
  void eachRequestReachesTheDeviceOnce(int members, boolean isLeader, int answerSeconds) {
    try (ScriptedCluster cluster = ScriptedCluster.started(members)) {
      cluster.simulation.powerSwitch.resultDelay = Duration.ofSeconds(answerSeconds);
      cluster.simulation.powerSwitch.leavesOff = true;
      cluster.runFor(Duration.ofSeconds(10));
      String node = isLeader ? cluster.awaitLeader() : cluster.awaitFollower();
      for (int requests = 1; requests <= 2; requests++) {
        assertThat(fence(cluster, node)).startsWith(node + " was fenced");
        cluster.runFor(Duration.ofSeconds(15));
        assertThat(cluster.simulation.powerSwitch.askedNodes).containsOnly(node).hasSize(requests);
        cluster.machine(node).reset();
        cluster.runFor(Duration.ofSeconds(60));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 0", "true, 8", "false, 8"})
  void memberOfAPairIsFencedOnceAfterAFailedStop(boolean isLeader, int answerSeconds) {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Feature.PRIORITY_DELAY)) {
      cluster.simulation.powerSwitch.resultDelay = Duration.ofSeconds(answerSeconds);
      cluster.simulation.powerSwitch.leavesOff = true;
      String node = isLeader ? cluster.awaitLeader() : cluster.awaitFollower();
      cluster.begin(Step.Kind.MOVE, node, "web");
      cluster.runFor(Duration.ofSeconds(10));
      cluster.awaitRunning("web", node);

      cluster.machine(node).services.failingOnce.add("stop web");
      cluster.begin(Step.Kind.STANDBY, node);

      cluster.awaitRunningElsewhere("web", node);
      assertThat(cluster.simulation.powerSwitch.askedNodes).as(cluster::log).containsExactly(node);
    }
  }

  @Test
  void remoteNodeIsFencedButNoGuest() {
    try (ScriptedCluster cluster =
        new ScriptedCluster(Setup.of(3, 2, Feature.REMOTE_NODE, Feature.GUEST_NODE))) {
      cluster.start(cluster.configuration());
      cluster.runFor(Duration.ofSeconds(40));
      assertThat(fence(cluster, "w2")).contains("guest node");
      assertThat(fence(cluster, "w1")).startsWith("w1 was fenced");
      cluster.runFor(Duration.ofSeconds(90));
      cluster.assertFenced("w1");
    }
  }

  @Test
  void pendingRequestCountsAgainstQuorum() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.breakFencing();
      cluster.succeed("fence-node", Map.of("node", "n1"));
      assertThat(cluster.send("fence-node", Map.of("node", "n2")).text()).contains("no quorum");
    }
  }

  @Test
  void failedRequestEnds() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      Runnable repair = cluster.breakFencing();
      assertThat(fence(cluster, "n1")).contains("fencing n1 failed", "the switch is broken");
      repair.run();
      cluster.runFor(Duration.ofSeconds(90));

      assertThat(cluster.events()).contains("n1: the request to fence it is withdrawn");
      cluster.assertFenced();
      assertThat(fence(cluster, "n1")).startsWith("n1 was fenced");
    }
  }

  @Test
  void nodeThatIsLostDuringAFailedRequestIsStillFenced() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      String node = cluster.awaitFollower();
      Runnable repair = cluster.breakFencing();
      cluster.succeed("fence-node", Map.of("node", node));
      cluster.begin(Step.Kind.ISOLATE, node);
      cluster.runFor(Duration.ofSeconds(40));
      repair.run();
      cluster.runFor(Duration.ofSeconds(30));

      cluster.assertFenced(node);
    }
  }

  @Test
  void pendingRequestCanBeWithdrawn() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      Runnable repair = cluster.breakFencing();
      cluster.succeed("fence-node", Map.of("node", "n1"));
      var unset =
          new OperatorRequest.SetAttribute("n1", "#fencing-requested-by", null, Duration.ZERO)
              .encode();
      cluster.succeed(unset.verb(), unset.arguments().values());
      cluster.runFor(Duration.ofSeconds(10));
      repair.run();
      cluster.runFor(Duration.ofSeconds(30));
      assertThat(cluster.send("fence-result", Map.of("node", "n1")).text()).contains("withdrawn");
      cluster.assertFenced();
    }
  }
}
