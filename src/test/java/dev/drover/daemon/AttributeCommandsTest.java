package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sets and shows attributes by commands in a running cluster. */
@Tag(TestLevel.REAL)
class AttributeCommandsTest {
  private static final String CLUSTER =
      """
      cluster: ring
      nodes: [a]
      options: {fencing-enabled: false}
      """;

  /** The cluster of the tests that do not restart its node. */
  private static TestCluster shared;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    shared = new TestCluster(folder, "a");
    shared.start("a").applyConfiguration(CLUSTER);
  }

  @AfterAll
  static void stop() throws Exception {
    shared.close();
  }

  @Test
  void restartClearsOnlyTransientAttributes(@TempDir Path folder) throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a")) {
      cluster.start("a").applyConfiguration(CLUSTER);
      assertEquals(0, setAttribute(cluster, "pingd", "100").exitCode());
      ClusterMessage.CommandResponse lasting =
          cluster.sendCommand(
              "amend",
              Map.of("kind", "NODE_ATTRIBUTE", "subject", "a", "name", "site", "value", "east"));
      assertEquals(0, lasting.exitCode(), lasting.text());
      cluster.waitUntil(
          "both nodes are reachable",
          () -> "pingd=100 (transient)\nsite=east".equals(showAttributes(cluster)));
      cluster.powerOff("a");
      cluster.start("a");
      cluster.waitUntil(
          "the transient attribute is removed", () -> "site=east".equals(showAttributes(cluster)));
    }
  }

  @Test
  void dampenedChangeIsAnsweredAfterItApplies() throws Exception {
    ClusterMessage.CommandResponse answer =
        shared.sendCommand(
            "attribute-set",
            Map.of("node", "a", "name", "pingd", "value", "7", "dampening", "200"));
    assertEquals(0, answer.exitCode(), answer.text());
    assertEquals("pingd=7 (transient)", showAttributes(shared));
    assertEquals(
        "a dampening of `31000 ms`: expected 0 to 30 s",
        shared
            .sendCommand(
                "attribute-set", Map.of("node", "a", "name", "pingd", "dampening", "31000"))
            .text());
  }

  @Test
  void unknownNodeIsRejected() throws Exception {
    ClusterMessage.CommandResponse refused =
        shared.sendCommand("attribute-show", Map.of("node", "b"));
    assertEquals(65, refused.exitCode());
    assertTrue(refused.text().contains("`b`"), refused.text());
  }

  private static ClusterMessage.CommandResponse setAttribute(
      TestCluster cluster, String name, String value) throws Exception {
    return cluster.sendCommand("attribute-set", Map.of("node", "a", "name", name, "value", value));
  }

  private static String showAttributes(TestCluster cluster) {
    try {
      return cluster.sendCommand("attribute-show", Map.of("node", "a")).text();
    } catch (IOException noLeaderYet) {
      return "";
    }
  }
}
