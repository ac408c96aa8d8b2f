package dev.drover.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import dev.drover.policy.RecipePolicies;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Applies each policy in docs/policies to a pair with real connections, replication, agents and
 * time. Runs only with {@code -Ddrover.realRecipes=true}.
 */
@EnabledIfSystemProperty(named = "drover.realRecipes", matches = "true")
@ResourceLock(TestCluster.SECOND_LOCK)
@Tag(TestLevel.SLOW)
class RealRecipePoliciesTest {
  @TempDir Path folder;

  private static void start(TestCluster cluster, String policy, String option) throws Exception {
    start(cluster, RecipePolicies.files(RecipePolicies.FOLDER.resolve(policy)), option);
  }

  private static void start(TestCluster cluster, Map<String, String> policy, String option)
      throws Exception {
    cluster
        .start("a", "b")
        .applyConfiguration(
            TestScripts.TWO_NODE_CONFIGURATION.replace(
                "    operations:",
                "    options: {resource-stickiness: 100, %s}\n    operations:".formatted(option)));
    cluster.waitUntil("web is monitored", () -> cluster.isLogged("web on a: monitor succeeded"));
    succeed(cluster, "policy-apply", policy);
  }

  private static void succeed(TestCluster cluster, String verb, Map<String, String> arguments)
      throws IOException {
    CommandResponse response = cluster.sendCommand(verb, arguments);
    assertThat(response.exitCode()).withFailMessage(response::text).isZero();
  }

  private static void set(TestCluster cluster, String node, String name, String value)
      throws IOException {
    succeed(cluster, "attribute-set", Map.of("node", node, "name", name, "value", value));
  }

  private static void awaitStatus(TestCluster cluster, String text) {
    cluster.waitUntil(
        "the status says " + text, () -> cluster.status().replaceAll("\\s+", " ").contains(text));
  }

  @Test
  void signerWaitsAfterFencing() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b").withoutRestarts()) {
      start(cluster, "wait-after-fencing", "x-wait-after-fencing: 8s");
      cluster.powerOff("a");
      awaitStatus(cluster, "(the fencing of a)");
      assertThat(cluster.isRunning("web", "b")).isFalse();

      cluster.waitUntil("web runs on b", () -> cluster.isRunning("web", "b"));
    }
  }

  @Test
  void secondFailoverWaits() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b").withoutRestarts()) {
      start(cluster, "one-failover-per-hour", "x-failover-interval: 30s");
      set(cluster, "a", "standby", "true");
      cluster.waitUntil("web runs on b", () -> cluster.isLogged("web on b: monitor succeeded"));
      set(cluster, "a", "standby", "false");
      cluster.powerOff("b");
      cluster.waitUntil("a leads", () -> cluster.isLogged("a continues alone"));
      awaitStatus(cluster, "runs on no other node for that time");
      assertThat(cluster.isRunning("web", "a")).isFalse();

      cluster.waitUntil("web runs on a", () -> cluster.isRunning("web", "a"));
    }
  }

  @Test
  void laggingBackupWaits() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b").withoutRestarts()) {
      start(cluster, "no-lagging-backup", "x-max-lag: 10");
      set(cluster, "a", "block-height", "5000");
      set(cluster, "b", "block-height", "100");
      cluster.powerOff("a");
      cluster.waitUntil("b leads", () -> cluster.isLogged("b continues alone"));
      awaitStatus(cluster, "only to a node that has caught up");
      assertThat(cluster.isRunning("web", "b")).isFalse();

      set(cluster, "b", "block-height", "4995");

      cluster.waitUntil("web runs on b", () -> cluster.isRunning("web", "b"));
    }
  }

  @Test
  void misspeltPolicyFailsClosed() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b").withoutRestarts()) {
      start(cluster, RecipePolicies.misspelt(), "x-max-lag: 10");
      set(cluster, "a", "block-height", "5000");
      set(cluster, "b", "block-height", "100");
      cluster.powerOff("a");
      cluster.waitUntil("b leads", () -> cluster.isLogged("b continues alone"));
      awaitStatus(cluster, "The policy fails closed");
      awaitStatus(cluster, "the failed policy");
      assertThat(cluster.isRunning("web", "b")).isFalse();
      assertThat(cluster.isLogged("web on b: start")).isFalse();
    }
  }
}
