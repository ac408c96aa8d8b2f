package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests which member fences, and with which device, in a running cluster. */
@ResourceLock(TestCluster.SECOND_LOCK)
class FencingDeviceChoiceTest {
  private static final String CONFIGURATION =
      """
      cluster: ring
      nodes: [a, b, c]
      resources:
        - {primitive: web, agent: "ocf:test:service", operations: {monitor: 1s}}
        - primitive: old
          agent: stonith:fence_ring
          parameters: {pcmk_host_list: "a,b,c"}
          options: {target-role: Stopped}
        - {primitive: power, agent: "stonith:fence_ring", parameters: {pcmk_host_list: "a,b,c"}}
      constraints:
        - {locate: power, on: %s, score: -INFINITY}
        - {locate: web, on: %s, score: 50}
      """;

  @TempDir Path folder;

  @Test
  void anotherMemberFencesIfTheLeaderMayUseNoDevice() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b", "c")) {
      String leader = cluster.start("a", "b", "c").awaitLeader();
      String target = cluster.otherMember(leader);
      cluster.applyConfiguration(CONFIGURATION.formatted(leader, target));
      cluster.waitUntil("web runs", () -> cluster.isRunning("web", target));
      cluster.powerOff(target);
      cluster.waitUntil("web has moved", () -> cluster.runsElsewhere("web", target));
      assertEquals(List.of(target), cluster.fencedNodes());
      assertTrue(cluster.isLogged("succeeded here (by power in "), cluster::log);
      assertFalse(cluster.isLogged("failed here"), cluster::log);
    }
  }
}
