package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedServices;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the status and the confirmation of a node that cannot be fenced, and whose machine is on.
 */
@Tag(TestLevel.SWEEPS)
class RunningMachineTest {
  private static final String CONFIRMATION = "stonith confirm";

  private static void loseDaemon(ScriptedCluster cluster, String node) {
    cluster.breakFencing();
    cluster.machine(node).killDaemonAndStartWithin(Duration.ofHours(1));
    cluster.awaitStatus(node + " could not be fenced");
  }

  private static void assertRejected(CommandResponse response, String node) {
    assertThat(response.exitCode()).as(response.text()).isEqualTo(CommandResponse.REJECTED);
    assertThat(response.text())
        .contains("`" + node + "` is not off", " at 10.0.0.", "power the machine off", "`--force`");
  }

  @ParameterizedTest
  @CsvSource({"2, 0, n1", "3, 0, n1", "2, 1, w1"})
  void machineIsConfirmedOnlyOnceItIsOff(int members, int workers, String node) {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(members, workers))) {
      cluster.start(cluster.configuration().replace("web, on: n1", "web, on: " + node));
      loseDaemon(cluster, node);

      assertThat(cluster.status())
          .containsIgnoringWhitespaces("The machine of " + node + " is on: it answers at 10.0.0.")
          .doesNotContain(CONFIRMATION, "Power it on", "down already", "does not run");
      assertThat(cluster.send("status", Map.of("as", "json")).text())
          .contains("The machine of " + node + " is on")
          .doesNotContain("--it-is-off");
      for (String member : cluster.simulation.setup.memberNames()) {
        if (!member.equals(node)) {
          assertRejected(cluster.sendTo(member, "fence-confirm", Map.of("node", node)), node);
          assertRejected(
              cluster.sendTo(member, "fence-confirm", Map.of("node", node, "lose", "")), node);
        }
      }
      assertThat(cluster.countCalls("start web")).isOne();

      cluster.cutPower(node);
      assertThat(cluster.status())
          .contains(CONFIRMATION + " --it-is-off " + node)
          .doesNotContain("The machine of");
      cluster.succeed("fence-confirm", Map.of("node", node));
      cluster.awaitRunningElsewhere("web", node);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void machineWhoseServiceWasStoppedByHandNeedsForce(int members) {
    try (ScriptedCluster cluster = ScriptedCluster.started(members)) {
      loseDaemon(cluster, "n1");
      cluster.machine("n1").services.adopt("web", SimulatedServices.State.STOPPED);
      String member = members == 2 ? "n2" : cluster.awaitFollower();

      assertRejected(cluster.sendTo(member, "fence-confirm", Map.of("node", "n1")), "n1");
      assertThat(cluster.sendTo(member, "fence-confirm", Map.of("node", "n1", "force", "")).text())
          .isEmpty();
      cluster.awaitRunningElsewhere("web", "n1");
    }
  }

  @Test
  void forceDoesNotConfirmANodeWhoseDaemonIsReachable() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      assertThat(cluster.sendTo("n2", "fence-confirm", Map.of("node", "n1", "force", "")).text())
          .contains("`n1` is reachable");
    }
  }

  @Test
  void leaderProbesAMachineThatTheOperatorsMemberCannotReach() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      loseDaemon(cluster, "n1");
      String follower = cluster.awaitFollower();
      cluster.begin(Step.Kind.SEPARATE, follower, "n1");

      CommandResponse response = cluster.sendTo(follower, "fence-confirm", Map.of("node", "n1"));

      assertRejected(response, "n1");
      assertThat(response.text()).contains("answers `" + cluster.awaitLeader() + "`");
    }
  }

  @Test
  void memberThatHasBootedAloneDoesNotAcceptTheLossOfARunningMachine() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.shutDown("n2");
      cluster.machine("n1").killDaemonAndStartWithin(Duration.ofHours(1));
      cluster.machine("n2").start();
      cluster.boot("n2");
      cluster.runFor(Duration.ofSeconds(30));

      assertThat(cluster.status())
          .containsIgnoringWhitespaces("The machine of n1 is on")
          .doesNotContain(CONFIRMATION);
      assertRejected(cluster.send("fence-confirm", Map.of("node", "n1", "lose", "")), "n1");
    }
  }

  @Test
  void statusSaysThatANodeWithAFailedStopIsOn() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.breakFencing();
      cluster.begin(Step.Kind.AGENT_FAILS, "n1", "stop");
      cluster.begin(Step.Kind.STANDBY, "n1");
      cluster.awaitStatus("n1 could not be fenced");

      assertThat(cluster.status())
          .containsIgnoringWhitespaces("The machine of n1 is on, and its daemon is reachable");
    }
  }
}
