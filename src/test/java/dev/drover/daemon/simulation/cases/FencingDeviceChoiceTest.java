package dev.drover.daemon.simulation.cases;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.levels.TestLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which member fences, and with which device. */
@Tag(TestLevel.SWEEPS)
class FencingDeviceChoiceTest {
  private static final String CONFIGURATION =
      """
      cluster: ring
      nodes: [n1, n2, n3]
      resources:
        - {primitive: web, agent: "ocf:simulated:service", operations: {monitor: 10s}}
        - primitive: old
          agent: stonith:fence_simulated
          parameters: {pcmk_host_list: "n1,n2,n3"}
          options: {target-role: Stopped}
        - primitive: power
          agent: stonith:fence_simulated
          parameters: {pcmk_host_list: "n1,n2,n3"}
      constraints:
        - {locate: power, on: %s, score: -INFINITY}
        - {locate: web, on: %s, score: 50}
      """;

  @Test
  void anotherMemberFencesIfTheLeaderMayUseNoDevice() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(3, 0))) {
      cluster.boot("n1", "n2", "n3");
      String leader = cluster.awaitLeader();
      String target = cluster.awaitFollower();
      cluster.awaitLog(": joined the cluster", 3);
      cluster.apply(CONFIGURATION.formatted(leader, target));
      cluster.awaitRunning("web", target);

      cluster.cutPower(target);

      cluster.awaitRunningElsewhere("web", target);
      cluster.assertFenced(target);
      assertTrue(cluster.isLogged("succeeded here (by power in "), cluster::log);
      assertFalse(cluster.isLogged(leader + ": " + target + ": fencing starts here"), cluster::log);
      assertFalse(cluster.isLogged("failed here"), cluster::log);
    }
  }
}
