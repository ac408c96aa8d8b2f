package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage;
import dev.drover.rules.AddedRules;
import dev.drover.rules.ShippedRules;
import dev.drover.state.ClusterStateSnapshot;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Sends the commands of operators to a running cluster of two members. */
@ResourceLock(TestCluster.SECOND_LOCK)
@Tag(TestLevel.REAL)
class ParsedOperatorCommandsTest {
  private static final int BAD_DATA = 65;

  @TempDir Path folder;
  private TestCluster cluster;

  @BeforeEach
  void start() throws Exception {
    cluster = new TestCluster(folder, "a", "b").withSlowFailureDetection().withoutRestarts();
    cluster.start("a", "b").applyConfiguration(TestScripts.TWO_NODE_CONFIGURATION);
    cluster.waitUntil("web is monitored", () -> cluster.isLogged("web on a: monitor succeeded"));
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
    assertEquals(List.of(), cluster.unexpectedErrors());
    assertEquals(List.of(), cluster.fencedNodes(), cluster::log);
    assertEquals(List.of(), cluster.duplicateStarts());
  }

  private void overrideConfiguration(String kind, String subject, String name, String value)
      throws Exception {
    Map<String, String> arguments =
        new TreeMap<>(Map.of("kind", kind, "subject", subject, "name", name));
    if (!value.isEmpty()) {
      arguments.put("value", value);
    }
    ClusterMessage.CommandResponse answer = cluster.sendCommand("amend", arguments);
    assertEquals(0, answer.exitCode(), answer::text);
  }

  @Test
  void rulesChangeOnAllMembersOrNone() throws Exception {
    Map<String, String> rules = ShippedRules.files();
    String file =
        rules.keySet().stream().filter(f -> f.startsWith("3-score/")).findFirst().orElseThrow();
    // One file is enough: to compile all takes many seconds of processor time.
    String text = rules.get(file) + "\nrule \"broken\" when Nod() then end\n";
    ClusterMessage.CommandResponse broken = cluster.sendCommand("policy-apply", Map.of(file, text));
    assertEquals(BAD_DATA, broken.exitCode(), broken::text);
    assertTrue(broken.text().contains(file + ":"), broken::text);
    assertTrue(broken.text().contains("`Nod`"), broken::text);
    for (String member : List.of("a", "b")) {
      assertEquals(Map.of(), snapshotOf(member).rules(), "the rules are rejected as a whole");
    }

    overrideConfiguration("PLACE", "web", "b", "INFINITY");
    cluster.waitUntil("web runs on b", () -> cluster.isRunning("web", "b"));
    rules = AddedRules.withShippedRules();
    rules.put("expected", "7");
    ClusterMessage.CommandResponse stale = cluster.sendCommand("policy-apply", rules);
    assertEquals(1, stale.exitCode(), stale::text);
    rules.put("expected", "0");
    ClusterMessage.CommandResponse taken = cluster.sendCommand("policy-apply", rules);
    assertEquals(0, taken.exitCode(), taken::text);
    cluster.waitUntil("the new rules move web to a", () -> cluster.isRunning("web", "a"));
    // A follower learns of a commit after the leader.
    for (String member : List.of("a", "b")) {
      cluster.waitUntil(member + " has the rules", () -> !snapshotOf(member).rules().isEmpty());
    }
    assertEquals(snapshotOf("a").rules(), snapshotOf("b").rules());
  }

  private ClusterStateSnapshot snapshotOf(String member) {
    return cluster.daemon(member).member().replicatedState().current().snapshot();
  }

  @Test
  void slowStartDelaysNothingAndIsCancelledWithItsResource() throws Exception {
    String slow =
        TestScripts.TWO_NODE_CONFIGURATION.replace(
            "constraints:",
            """
              - primitive: slow
                agent: ocf:test:service
                parameters: {slow: 180}
                operations: {start: {timeout: 200s}}
            constraints:
              - {locate: slow, on: a, score: 50}\
            """);
    cluster.applyConfiguration(slow);
    cluster.waitUntil(
        "the slow service starts", () -> cluster.agentCalls().contains("start slow a"));
    cluster.stopService("web", "a");
    cluster.waitUntil("web is restarted", () -> cluster.isRunning("web", "a"));
    assertFalse(cluster.isLogged("slow on a: start succeeded"));
    cluster.applyConfiguration(TestScripts.TWO_NODE_CONFIGURATION);
    cluster.waitUntil(
        "the slow service is stopped", () -> cluster.agentCalls().contains("stop slow a"));
    cluster.waitUntil("the result arrives", () -> cluster.isLogged("slow on a: stop succeeded"));
    cluster.waitUntil("its process has ended", () -> !isSleepProcessRunning(180));
    assertTrue(cluster.isRunning("web", "a"));
  }

  @Test
  void rulesThatStopServicesNeedForce() throws Exception {
    Map<String, String> rules = ShippedRules.files();
    ClusterMessage.CommandResponse same = cluster.sendCommand("policy-plan", rules);
    assertEquals(0, same.exitCode(), same::text);
    assertTrue(same.text().startsWith("These rules make the same decisions"), same::text);
    rules = AddedRules.withShippedRules();
    ClusterMessage.CommandResponse harmful = cluster.sendCommand("policy-plan", rules);
    assertEquals(1, harmful.exitCode(), () -> harmful.text() + "\n" + cluster.log());
    assertEquals(
        """
        These rules change what the cluster does:
          if a fails: web does not run: no available node may run it
        hint: use `--force` to apply them anyway\
        """,
        harmful.text());
    rules.put("force", "");
    assertEquals(0, cluster.sendCommand("policy-plan", rules).exitCode());
  }

  /**
   * Returns whether a {@code sleep} process with the given argument runs, which a slow service
   * starts.
   */
  private static boolean isSleepProcessRunning(int seconds) {
    return ProcessHandle.current()
        .descendants()
        .anyMatch(process ->
            process
                .info()
                .commandLine()
                .filter(line -> line.endsWith("sleep " + seconds))
                .isPresent());
  }
}
