package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Runs a promotable agent that sets its promotion score like agents of databases do. */
@ResourceLock(TestCluster.SECOND_LOCK)
@Tag(TestLevel.REAL)
class PromotionTest {
  private static final String CLUSTER =
      """
      cluster: ring
      nodes: [a, b, agent1]
      options: {fencing-enabled: false}
      defaults: {resource: {resource-stickiness: 5}}
      resources:
        - clone: db
          options: {promotable: true}
          of:
            primitive: replica
            agent: ocf:test:replica
            operations:
              - {operation: monitor, interval: 400ms}
              - {operation: monitor, interval: 300ms, role: Promoted}
      constraints:
        - {locate: db, on: a, score: NOT_ON_A}
      """;

  /** Reads the score from a file, and calls half of the tools by their path, as agents do. */
  private static final String REPLICA =
      """
      #!/bin/sh
      node="$OCF_RESKEY_CRM_meta_on_node"
      me="%1$s/services/$OCF_RESOURCE_INSTANCE.$node"
      echo "$1 $OCF_RESOURCE_INSTANCE $node" >> "%1$s/calls"
      tell() {
        if [ -e "%1$s/score.$node" ]; then
          crm_master -Q -l reboot -v "$(cat "%1$s/score.$node")"
        else
          "${HA_SBIN_DIR}/crm_attribute" --promotion -D
        fi || echo "$node cannot tell its score" >> "%1$s/problems"
      }
      case "$1" in
        start) echo unpromoted > "$me"; tell ;;
        promote) echo promoted > "$me" ;;
        demote) echo unpromoted > "$me" ;;
        stop) rm -f "$me" ;;
        monitor)
          [ -e "$me" ] || exit 7
          tell
          grep -q unpromoted "$me" || exit 8 ;;
        *) exit 3 ;;
      esac
      """;

  @TempDir Path folder;

  private TestCluster createCluster(String... names) throws Exception {
    TestCluster cluster = new TestCluster(folder, names).withSlowFailureDetection();
    TestScripts.write(folder, "ocf/resource.d/test/replica", REPLICA);
    return cluster;
  }

  private void writeScore(String node, int score) throws Exception {
    Files.writeString(folder.resolve("score." + node), Integer.toString(score));
  }

  private boolean isPromoted(String node) throws Exception {
    Path service = folder.resolve("services/replica." + node);
    return Files.exists(service) && Files.readString(service).strip().equals("promoted");
  }

  @Test
  void nodeWithHighestScoreIsPromoted() throws Exception {
    writeScore("a", 10);
    writeScore("b", 20);
    try (TestCluster cluster = createCluster("a", "b")) {
      cluster
          .start("a", "b")
          .applyConfiguration(CLUSTER.replace("NOT_ON_A", "0").replace(", agent1", ""));
      cluster.waitUntil(
          "b is promoted", () -> isPromoted("b") && cluster.isRunning("replica", "a"));
      assertTrue(!isPromoted("a"), cluster.log());
      writeScore("a", 100);
      cluster.waitUntil(
          "the other instance is promoted", () -> isPromoted("a") && !isPromoted("b"));
      Files.delete(folder.resolve("score.a"));
      cluster.waitUntil(
          "the first instance is promoted again", () -> isPromoted("b") && !isPromoted("a"));
      assertEquals(
          "master-replica=20 (transient)",
          cluster.sendCommand("attribute-show", Map.of("node", "b")).text());
      assertEquals(List.of(), cluster.unexpectedErrors());
      assertTrue(Files.notExists(folder.resolve("problems")), cluster.log());
    }
  }

  @Test
  void workerNodeWithHighestScoreIsPromoted() throws Exception {
    writeScore("b", 10);
    writeScore("agent1", 20);
    try (TestCluster cluster = createCluster("a", "b", "agent1")) {
      cluster
          .start("a", "b", "agent1")
          .applyConfiguration(CLUSTER.replace("NOT_ON_A", "-INFINITY"));
      cluster.waitUntil(
          "agent1 is promoted", () -> isPromoted("agent1") && cluster.isRunning("replica", "b"));
      writeScore("agent1", 1);
      cluster.waitUntil(
          "the other instance is promoted", () -> isPromoted("b") && !isPromoted("agent1"));
      assertTrue(Files.notExists(folder.resolve("problems")), cluster.log());
    }
  }
}
