package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Brings clusters into a state without a leader, and does what {@code status} says about it. */
@Tag(TestLevel.SWEEPS)
class LeaderlessClusterTest {
  /** Waits until the status names a cause and a command. */
  private static void awaitProblem(ScriptedCluster cluster, String cause, String command) {
    cluster.await(
        "the status names `" + cause + "` and `" + command + "`",
        () -> {
          // The lines are wrapped for people.
          String problems =
              cluster.send("status", Map.of("check", "yes")).text().replaceAll("\\s+", " ");
          return problems.contains(cause) && problems.contains("$ " + command);
        });
  }

  @Test
  void newClusterWaitsForMissingMember() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0))) {
      cluster.boot("n1", "n2");
      awaitProblem(
          cluster,
          "The cluster starts when all members have reached each other: n3 has not answered",
          "ssh 10.0.0.3 systemctl start drover");

      cluster.boot("n3");

      cluster.awaitLeader();
    }
  }

  @Test
  void memberWaitsForOtherOneAfterBootUntilLossIsAccepted() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.shutDown("n2");
      cluster.awaitLeader();
      cluster.machine("n1").reset();
      awaitProblem(
          cluster,
          "n1 led alone before it went down, and waits for n2",
          "drover stonith confirm --it-is-off --accept-data-loss n2");
      assertThat(cluster.status())
          .contains("Nodes and resources: unknown until there is a leader")
          .doesNotContain("configured", "No resources");

      assertEquals("", cluster.succeed("fence-confirm", Map.of("node", "n2", "lose", "")));

      cluster.awaitRunning("web", "n1");
    }
  }

  @Test
  void survivorWaitsForBrokenFencingDeviceUntilOperatorConfirms() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.breakFencing();
      cluster.cutPower("n1");
      awaitProblem(
          cluster,
          "the switch is broken): its services cannot start elsewhere until it is fenced",
          "drover stonith confirm --it-is-off n1");

      assertEquals("", cluster.succeed("fence-confirm", Map.of("node", "n1")));

      cluster.awaitRunning("web", "n2");
    }
  }

  @Test
  void statusAsXmlShowsWhetherThereIsALeader() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0))) {
      cluster.boot("n1", "n2");
      awaitProblem(cluster, "n3 has not answered", "ssh 10.0.0.3 systemctl start drover");
      assertThat(cluster.send("status", Map.of("as", "xml")).text())
          .contains("<current_dc present=\"false\"/>");

      cluster.boot("n3");
      cluster.awaitLeader();

      assertThat(cluster.send("status", Map.of("as", "xml")).text())
          .contains("<current_dc present=\"true\"", "with_quorum=\"true\"");
    }
  }

  @Test
  void minorityListsOnlyConnectedNodesAsOnline() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 2))) {
      cluster.start(cluster.configuration());
      String survivor = cluster.awaitFollower();
      Stream.of("n1", "n2", "n3", "w1")
          .filter(node -> !node.equals(survivor))
          .forEach(node -> cluster.begin(Step.Kind.KILL_DAEMON, node));
      cluster.runFor(Duration.ofSeconds(1));
      assertThat(cluster.sendTo(survivor, "status", Map.of()).text())
          .contains("WITHOUT quorum", "Online: [ " + survivor + " w2 ]");
      cluster.awaitAllOnline();
      cluster.assertFenced();
    }
  }
}
