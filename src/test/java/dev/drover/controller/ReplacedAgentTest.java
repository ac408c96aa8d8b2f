package dev.drover.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.OperationResult;
import dev.drover.protocol.LeaderToken;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests running services whose agent was replaced in the configuration or uninstalled. */
class ReplacedAgentTest {
  private static final String CLUSTER =
      """
      nodes: [a, b]
      resources:
        - {primitive: power, agent: "stonith:fence_test"}
        - {primitive: lamp, agent: "ocf:test:lamp", operations: {monitor: 10s}}
        - {primitive: door, agent: "ocf:test:door"}
      constraints:
        - {locate: lamp, on: a, score: 50}
      """;

  private static final OperationResult NOT_INSTALLED =
      new OperationResult(OperationResult.NOT_INSTALLED, 5, "not installed");

  private ControllerFixture fixture;

  @BeforeEach
  void startCluster() throws Exception {
    fixture =
        new ControllerFixture(
            ClusterFileReader.read(CLUSTER, "agents.yaml"), new LeaderToken(1, 1, 0));
    fixture.startNodes("a", "b");
    fixture.finishOperations();
    assertEquals("ocf:test:lamp", agentOf("start lamp a"));
  }

  private String agentOf(String name) {
    return fixture.lastAssignment(name).call().agent().toString();
  }

  private void replaceInConfiguration(String from, String to) throws Exception {
    fixture.controller.configurationChanged(
        ClusterFileReader.read(CLUSTER.replace(from, to), "agents.yaml").configuration(),
        ControllerFixture.NOW);
    fixture.finishOperations();
  }

  @Test
  void resourceIsStoppedByAgentThatStartedIt() throws Exception {
    replaceInConfiguration("ocf:test:lamp", "ocf:test:lantern");
    assertEquals("ocf:test:lamp", agentOf("stop lamp a"));
    assertEquals("ocf:test:lantern", agentOf("start lamp a"));
    replaceInConfiguration("ocf:test:lamp", "ocf:test:candle");
    assertEquals("ocf:test:lantern", agentOf("stop lamp a"));
  }

  @Test
  void removedResourceIsStoppedByItsAgent() throws Exception {
    replaceInConfiguration("  - {primitive: door, agent: \"ocf:test:door\"}", "");
    assertEquals("ocf:test:door", agentOf("stop door b"));
  }

  @Test
  void misspelledAgentFencesNoNode() throws Exception {
    fixture.controller.configurationChanged(
        ClusterFileReader.read(CLUSTER.replace("test:lamp", "test:lmap"), "agents.yaml")
            .configuration(),
        ControllerFixture.NOW);
    fixture.finishOperationsExcept("start lamp a");
    for (String node : List.of("a", "b")) {
      fixture.plannedResults.put("start lamp " + node, NOT_INSTALLED);
      fixture.plannedResults.put("stop lamp " + node, NOT_INSTALLED);
    }
    fixture.finishOperations();
    assertEquals(List.of(), List.copyOf(fixture.pendingFencings.values()));
    assertEquals(Map.of(), fixture.plannedResults, "both nodes have tried to start it");
  }

  @Test
  void failedStopWithUninstalledAgentFencesNode() throws Exception {
    fixture.plannedResults.put("stop door b", NOT_INSTALLED);
    replaceInConfiguration("  - {primitive: door, agent: \"ocf:test:door\"}", "");
    assertEquals("b", fixture.pendingFencings.values().iterator().next().target());
  }
}
