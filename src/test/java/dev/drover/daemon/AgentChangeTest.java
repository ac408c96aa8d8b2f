package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Changes the agent of a running resource, to an installed one and to an unknown one. */
@ResourceLock(TestCluster.LOCK)
@Tag(TestLevel.REAL)
class AgentChangeTest {
  private static final String OTHER_AGENT =
      TestScripts.TWO_NODE_CONFIGURATION.replace("test:service", "test:other");
  private static final String UNKNOWN_AGENT =
      TestScripts.TWO_NODE_CONFIGURATION.replace("test:service", "test:srevice");

  @TempDir Path folder;

  private static Map<String, String> configurationArguments(String text) {
    return Map.of("name", "c.yaml", "text", text);
  }

  @Test
  void oldAgentStopsServiceAndUnknownAgentIsRejected() throws Exception {
    try (TestCluster cluster =
        new TestCluster(folder, "a", "b")
            .withTimeout(Duration.ofSeconds(100))
            .withHeartbeat(Duration.ofSeconds(1), 10)) {
      TestScripts.write(
          folder,
          "ocf/resource.d/test/other",
          TestScripts.SERVICE_AGENT.replace("/services/", "/others/"));
      TestScripts.write(folder, "others/readme", "");
      cluster.start("a", "b").applyConfiguration(TestScripts.TWO_NODE_CONFIGURATION);
      cluster.waitUntil("web runs", () -> cluster.isRunning("web", "a"));

      for (String verb : List.of("config-plan", "config-apply")) {
        ClusterMessage.CommandResponse refused =
            cluster.sendCommand(verb, configurationArguments(UNKNOWN_AGENT));
        assertEquals(65, refused.exitCode(), refused::text);
        assertTrue(
            refused.text().contains("hint: did you mean `ocf:test:service`?"), refused::text);
      }
      ClusterMessage.CommandResponse changed =
          cluster.sendCommand("config-apply", configurationArguments(OTHER_AGENT));
      assertEquals(0, changed.exitCode(), changed::text);
      cluster.waitUntil("the old service is stopped", () -> !cluster.isRunning("web", "a"));

      ClusterMessage.CommandResponse forced =
          cluster.sendCommand(
              "config-apply", Map.of("name", "c.yaml", "text", UNKNOWN_AGENT, "force", ""));
      assertEquals(0, forced.exitCode(), forced::text);
      cluster.waitUntil(
          "both nodes were probed",
          () ->
              // The start of the former agent may still be under way, or already cancelled.
              (cluster.isLogged("web on a: start failed (exit 5")
                      || cluster.isLogged("web on a: probe failed (exit 5"))
                  && cluster.isLogged("web on b: probe failed (exit 5"));
      cluster.waitUntil("the cluster is idle", () -> cluster.status().contains("Stopped"));
      assertEquals(List.of(), cluster.fencedNodes(), cluster::log);
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }
}
