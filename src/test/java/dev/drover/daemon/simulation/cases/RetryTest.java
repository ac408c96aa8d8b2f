package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that daemons retry the address of the shipped HAProxy file. */
@Tag(TestLevel.SWEEPS)
class RetryTest {
  @Test
  void addressIsRetriedAfterGrowingPauses() {
    GivenFile file = GivenFile.at("scenarios/haproxy/cluster.yaml");
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(1, file, Set.of()))) {
      cluster.boot("node1", "node2");
      cluster.awaitLeader();
      cluster.succeed(
          "config-apply", Map.of("name", "cluster.yaml", "text", file.text(), "force", ""));
      cluster.awaitRunning("address", "node1");
      cluster.runFor(Duration.ofSeconds(10));
      Runnable repair = cluster.begin(Step.Kind.AGENT_FAILS, "node1", "start");
      cluster.begin(Step.Kind.AGENT_FAILS, "node2", "start");
      long earlier = cluster.countCalls("start address");

      cluster.machine("node1").services.kill("address");
      cluster.runFor(Duration.ofMinutes(2));
      // Each node tries at once, and after pauses of 10, 20 and 40 s.
      assertThat(cluster.countCalls("start address") - earlier).as(cluster::log).isEqualTo(8);

      repair.run();
      cluster.runFor(Duration.ofSeconds(80));
      assertThat(cluster.isRunning("address", "node1")).as(cluster::log).isTrue();
    }
  }
}
