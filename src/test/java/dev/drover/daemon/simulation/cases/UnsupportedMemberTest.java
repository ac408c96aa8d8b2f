package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.protocol.Capability;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.OperatorRequest.BeginRestart;
import dev.drover.protocol.OperatorRequest.Encoded;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Lets a member announce the version of another release to its leader. */
class UnsupportedMemberTest {
  private static final int OLDEST_VERSION = Capability.SUPPORTED_RELEASE.version();

  private final ScriptedCluster cluster = ScriptedCluster.started(3);
  private final SimulatedMachine follower = cluster.machine(cluster.awaitFollower());

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void announce(int version) {
    ClusterMember leader = cluster.machine(cluster.awaitLeader()).member().orElseThrow();
    ClusterMessage report =
        new ClusterMessage.NodeReportMessage(
            follower.member().orElseThrow().nodeWorker().createReport(), version);
    leader.loop().execute(() -> leader.messageReceived(follower.identity, null, report));
    cluster.runFor(Duration.ofSeconds(2));
  }

  private String statusJson() {
    return cluster.send("status", Map.of("as", "json")).text();
  }

  @Test
  void olderMemberIsOneErrorUntilItIsUpgraded() throws IOException {
    announce(OLDEST_VERSION - 1);

    assertThat(cluster.status().replaceAll("\\s+", " "))
        .contains(follower.name + " runs a release before 0.7.0, which is no longer supported");
    assertThat(new JsonMapper().readTree(statusJson()).get("problems"))
        .map(problem -> problem.get("severity").asText() + " " + problem.get("id").asText())
        .containsExactly("error node-unsupported");
    assertThat(cluster.events()).contains(follower.name + ": runs an unsupported release");

    announce(OLDEST_VERSION);

    assertThat(statusJson()).doesNotContain("node-unsupported");
  }

  @Test
  void olderMemberPreventsARollingRestart() {
    announce(OLDEST_VERSION - 1);

    Encoded restart = new BeginRestart("web", Duration.ofMinutes(1), false, false).encode();

    assertThat(cluster.send(restart.verb(), restart.arguments().values()).text())
        .contains(follower.name + " runs a release before");
  }
}
