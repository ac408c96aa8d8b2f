package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Reads what a running cluster says is wrong. */
@ResourceLock(TestCluster.LOCK)
@Tag(TestLevel.REAL)
class ClusterProblemsTest {
  private static final String BROKEN_AGENT =
      """
      #!/bin/sh
      case "$1" in
        start) echo "port 80 is in use" >&2; exit 1 ;;
        monitor) exit 7 ;;
        stop) ;;
        *) exit 3 ;;
      esac
      """;

  @TempDir Path folder;

  @Test
  void problemsAreNamedUntilTheyAreMended() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b", "c").withSlowFailureDetection()) {
      TestScripts.write(folder, "ocf/resource.d/test/broken", BROKEN_AGENT);
      cluster.start("a", "b", "c").applyConfiguration(TestScripts.THREE_NODE_CONFIGURATION);
      cluster.waitUntil("web is monitored", () -> cluster.isLogged("web on a: monitor succeeded"));
      cluster.waitUntil(
          "nothing is wrong", () -> check(cluster).equals(new CheckResult(0, "Nothing is wrong.")));

      assertEquals(0, cluster.sendCommand("cleanup", Map.of("resource", "web")).exitCode());
      cluster.waitUntil(
          "web is probed again", () -> cluster.isLogged("found the resource running"));
      assertEquals(new CheckResult(0, "Nothing is wrong."), check(cluster));
      assertFalse(cluster.status().contains("Failed Resource Actions"), cluster::status);

      cluster.applyConfiguration(
          TestScripts.THREE_NODE_CONFIGURATION.replace(
              "constraints:", "  - {primitive: db, agent: \"ocf:test:broken\"}\nconstraints:"));
      cluster.waitUntil(
          "the failure is reported", () -> check(cluster).text().contains("did not start on"));
      assertEquals(1, check(cluster).exitCode());
      assertTrue(check(cluster).text().contains("port 80 is in use"), cluster::status);
      assertTrue(
          cluster.events().contains("start failed (exit 1, port 80 is in use)"), cluster::events);
      assertTrue(cluster.isLogged(": start: port 80 is in use"), cluster::log);
      CommandResponse why = cluster.sendCommand("why", Map.of("subject", "db"));
      assertTrue(
          why.text().startsWith("db does not run: its start on ")
              && why.text().contains("failed (port 80 is in use"),
          why::text);
      assertTrue(why.text().contains("$ drover resource cleanup db"), why::text);
      assertEquals(
          "found `dbb`, expected the name of a resource or node%nhint: did you mean `db`?"
              .formatted(),
          cluster.sendCommand("why", Map.of("subject", "dbb")).text());
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  private record CheckResult(int exitCode, String text) {}

  private static CheckResult check(TestCluster cluster) throws Exception {
    CommandResponse response = cluster.sendCommand("status", Map.of("check", "yes"));
    return new CheckResult(response.exitCode(), response.text().strip());
  }
}
