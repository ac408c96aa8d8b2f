package dev.drover.daemon.command.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.drover.daemon.TestCluster;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows which requests of worker nodes are allowed, and that the next leader answers them. */
@ResourceLock(TestCluster.SECOND_LOCK)
@Tag(TestLevel.REAL)
class AgentToolHandlerTest {
  private static final String CLUSTER =
      """
      cluster: ring
      nodes: [a, b, agent1]
      options: {fencing-enabled: false}
      """;

  @TempDir Path folder;

  private static ClusterMessage.CommandRequest request(String verb, Map<String, String> arguments) {
    return new ClusterMessage.CommandRequest(1, "agent1", verb, arguments);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"config-apply", "amend", "attribute-set", "status", "member-check-policy", ""})
  void otherCommandsAreRejected(String verb) {
    assertEquals(
        "worker nodes may not send this command",
        AgentToolHandler.rejectionReason("agent1", request(verb, Map.of("node", "agent1"))));
  }

  @ParameterizedTest
  @CsvSource({
    "get, a, permanent, true",
    "get, a, option, true",
    "set, agent1, transient, true",
    "delete, agent1, permanent, true",
    "set, a, transient, false",
    "delete, a, permanent, false",
    "set, agent1, option, false",
    "delete, agent1, option, false"
  })
  void workerNodeChangesOnlyItsOwnAttributes(
      String action, String node, String scope, boolean isAllowed) {
    String objection =
        AgentToolHandler.rejectionReason(
            "agent1", request("agent", Map.of("do", action, "node", node, "scope", scope)));
    if (isAllowed) {
      assertNull(objection);
    } else {
      assertEquals("`agent1` is a worker node: expected a change of its own attributes", objection);
    }
  }

  @Test
  void changeWithoutNodeIsRejected() {
    assertEquals(
        "`agent1` is a worker node: expected a change of its own attributes",
        AgentToolHandler.rejectionReason(
            "agent1", request("agent", Map.of("do", "set", "scope", "transient"))));
  }

  @Test
  void valueSetWithoutLeaderAppliesAfterElection() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b", "w", "agent1")) {
      cluster.start("a", "b", "w", "agent1").applyConfiguration(CLUSTER);
      String first = cluster.awaitLeader();
      assertEquals(0, setAttribute("agent1", "0").get(60, TimeUnit.SECONDS).exitValue());
      cluster.powerOff(first);
      CompletableFuture<Process> onAgent = setAttribute("agent1", "1");
      CompletableFuture<Process> onMember = setAttribute(first.equals("a") ? "b" : "a", "1");
      assertEquals(0, onAgent.get(60, TimeUnit.SECONDS).exitValue(), cluster.log());
      assertEquals(0, onMember.get(60, TimeUnit.SECONDS).exitValue(), cluster.log());
      cluster.waitUntil(
          "the value applies",
          () ->
              cluster
                  .sendCommand("attribute-show", Map.of("node", "agent1"))
                  .text()
                  .equals("x=1 (transient)"));
    }
  }

  private CompletableFuture<Process> setAttribute(String node, String value) throws Exception {
    Path tool = folder.resolve("data-" + node).resolve("agents/bin/attrd_updater");
    return new ProcessBuilder(tool.toString(), "-n", "x", "-v", value)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start()
        .onExit();
  }
}
