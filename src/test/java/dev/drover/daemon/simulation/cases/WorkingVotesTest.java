package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Step;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a cluster in which a member is reachable, but stores no entries. */
@Tag(TestLevel.SWEEPS)
class WorkingVotesTest {
  private static List<CommandResponse> askToLose(ScriptedCluster cluster, String node) {
    return List.of(
        cluster.send("node-stop", Map.of("nodes", node)),
        cluster.send("fence-node", Map.of("node", node)),
        cluster.send("nodes-change", Map.of("leaving", node)));
  }

  @ParameterizedTest
  @CsvSource({
    "FILL_DISK, n3 cannot write",
    "HANG_DISK, n3 cannot write",
    "READ_ONLY_DISK, n3 cannot write",
    "BLOCK_REPLICATION, n3 does not receive the cluster state"
  })
  void commandsKeepTheQuorum(Step.Kind fault, String reason) {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      Runnable repair = cluster.begin(fault, "n3");
      cluster.runFor(Duration.ofSeconds(20));

      for (String node : List.of("n1", "n2")) {
        for (CommandResponse response : askToLose(cluster, node)) {
          assertThat(response.exitCode()).as(response.text()).isNotEqualTo(CommandResponse.OK);
          assertThat(response.text()).contains("quorum", reason);
        }
      }
      assertThat(cluster.status()).contains("(2 of 3 votes)");

      repair.run();
      cluster.runFor(Duration.ofSeconds(40));
      assertThat(cluster.status()).contains("(3 of 3 votes)");
      cluster.stopByCommand("n2");
      cluster.assertFenced();
    }
  }

  @Test
  void memberThatCannotWriteMayItselfBeStopped() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.begin(Step.Kind.FILL_DISK, "n3");
      cluster.runFor(Duration.ofSeconds(20));
      cluster.succeed("node-stop", Map.of("nodes", "n3"));
    }
  }

  @Test
  void pairKeepsTheMemberThatCanWrite() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      String leader = cluster.awaitLeader();
      String follower = cluster.awaitFollower();
      cluster.begin(Step.Kind.HANG_DISK, follower);
      cluster.awaitLog(follower + " cannot write");

      assertThat(cluster.sendTo(leader, "node-stop", Map.of("nodes", leader)).text())
          .contains("would have no quorum", follower + " cannot write");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {30_000, 30_700, 31_400, 32_100, 32_800})
  void ownPauseOfAMemberWithoutLogIsNoTimeWithoutLeader(int pauseAfterMillis) {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.begin(Step.Kind.FILL_DISK, "n1");
      cluster.runFor(Duration.ofMillis(pauseAfterMillis));

      cluster.machine("n1").pause(null, Duration.ofSeconds(15));

      cluster.assertFenced();
      assertThat(cluster.countCalls("stop web")).as(cluster::log).isZero();
    }
  }

  /** The member checks for a leader every 3 s, so the start of the pause matters. */
  @ParameterizedTest
  @ValueSource(ints = {30_000, 30_700, 31_400, 32_100, 32_800})
  void memberWithoutLogHasTheWholeGracePeriod(int pauseAfterMillis) {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.begin(Step.Kind.FILL_DISK, "n1");
      cluster.runFor(Duration.ofMillis(pauseAfterMillis));

      cluster.machine(cluster.awaitLeader()).pause(null, Duration.ofSeconds(8));
      cluster.runFor(Duration.ofSeconds(30));
      assertThat(cluster.countCalls("stop web")).as(cluster::log).isZero();

      Duration start = cluster.now();
      cluster.machine(cluster.awaitLeader()).pause(null, Duration.ofSeconds(20));
      cluster.awaitCall("stop web n1");
      assertThat(cluster.now().minus(start))
          .isBetween(Duration.ofSeconds(10), Duration.ofMillis(14_500));
    }
  }

  @Test
  void memberThatGetsNoEntriesIsNamedWithinSeconds() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.runFor(Duration.ofSeconds(20));
      String leader = cluster.awaitLeader();
      String follower = cluster.awaitFollower();

      cluster.begin(Kind.BLOCK_REPLICATION, follower);
      cluster.runFor(Duration.ofSeconds(6));

      assertThat(cluster.sendTo(leader, "status", Map.of()).text().replaceAll("\\s+", " "))
          .contains(follower + " is reachable, but does not receive the cluster state");
    }
  }
}
