package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MissingSecretTest {
  @Test
  void secretThatAnIdleNodeLacksLeavesTheServiceAlone() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.machine("n2").services.withoutSecret.add("web");

      cluster.restart("n2");
      cluster.awaitLog("web on n2: stop succeeded");
      cluster.awaitProblem("secret");
      cluster.succeed("cleanup", Map.of("resource", "web"));

      cluster.assertFenced();
      assertThat(cluster.countCalls("stop web n1")).as(cluster::log).isZero();

      cluster.machine("n2").services.withoutSecret.clear();
      cluster.cutPower("n1");
      cluster.awaitRunning("web", "n2");
    }
  }
}
