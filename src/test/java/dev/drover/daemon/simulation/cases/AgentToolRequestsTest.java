package dev.drover.daemon.simulation.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.simulation.DaemonProcess;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedNetwork;
import dev.drover.daemon.simulation.Step;
import dev.drover.executor.tools.ToolRequestFolder.AgentToolResponse;
import dev.drover.levels.TestLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls the tools of agents while links and leaders fail. */
@Tag(TestLevel.SWEEPS)
class AgentToolRequestsTest {
  /** A quarter of the usual timeout of a monitor, after which a tool gives up. */
  private static final Duration TOOL_TIMEOUT = Duration.ofSeconds(5);

  private static final Map<String, String> GET =
      Map.of("do", "get", "scope", "transient", "name", "pingd");

  private static final String PAIR =
      """
      cluster: ring
      options: {priority-fencing-delay: 15s}
      nodes: [n1, n2]
      constraints:
        - {locate: web, on: n1, score: 50}
        - {locate: power, on: n1, score: 50}
      resources:
        - {primitive: web, agent: "ocf:test:web", options: {priority: 10}, operations: {monitor: 10s}}
        - primitive: power
          agent: stonith:fence_simulated
          parameters: {pcmk_host_list: n1 n2}
      """;

  private static Map<String, String> set(String value) {
    return Map.of("do", "set", "scope", "transient", "name", "pingd", "value", value);
  }

  private static ScriptedCluster start(int members, int workers) {
    ScriptedCluster cluster =
        new ScriptedCluster(Setup.of(members, workers, Setup.Feature.TWO_LINKS));
    return cluster.start(cluster.configuration());
  }

  private static DaemonProcess process(ScriptedCluster cluster, String node) {
    return Objects.requireNonNull(cluster.machine(node).process());
  }

  private static AgentToolResponse call(
      ScriptedCluster cluster, String node, Map<String, String> request) {
    DaemonProcess process = process(cluster, node);
    CompletableFuture<AgentToolResponse> response = new CompletableFuture<>();
    process.networkThread.execute(
        () -> process.toolHandler.handleRequest(request, response::complete));
    Duration end = cluster.now().plus(TOOL_TIMEOUT);
    while (!response.isDone()) {
      assertTrue(cluster.now().compareTo(end) < 0, () -> "no response\n" + cluster.log());
      cluster.runFor(Duration.ofMillis(10));
    }
    return response.join();
  }

  private static String succeed(ScriptedCluster cluster, String node, Map<String, String> request) {
    AgentToolResponse response = call(cluster, node, request);
    assertEquals(AgentToolResponse.OK, response.exitCode(), response::text);
    return response.text();
  }

  private static boolean knowsOfFailedFencing(ScriptedCluster cluster, String node) {
    return !succeed(cluster, node, Map.of("do", "last-failed-fencing")).equals("0");
  }

  /** Lets {@code n1} lose its path to the power switch, and some time later a split. */
  private static boolean isFaultKnownAfter(Duration time, String file, Setup.Feature... features) {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0, features))) {
      cluster.simulation.monitorsReadiness = true;
      cluster.start(file);
      cluster.runFor(Duration.ofSeconds(25));
      cluster.begin(Step.Kind.LOSE_POWER_SWITCH, "n1");
      cluster.runFor(time);
      cluster.begin(Step.Kind.PARTITION, "n1");
      // With a `reach` address, the service has moved before the split.
      cluster.awaitLog("n2 leads, epoch 2");
      cluster.awaitRunning("web", "n2");
      return knowsOfFailedFencing(cluster, "n2");
    }
  }

  @Test
  void monitorAndReachShowAFaultBeforeTheDeviceIsExamined() {
    Duration time = Duration.ofSeconds(150);
    assertFalse(isFaultKnownAfter(time, PAIR));
    assertTrue(isFaultKnownAfter(time, PAIR + "    operations: {monitor: 10s}\n"));
    // Without this service, n2 would be favoured once web has moved there.
    String anchored =
        PAIR.replace("constraints:", "constraints:\n  - {locate: anchor, on: n2, score: -INFINITY}")
            + "  - {primitive: anchor, agent: \"ocf:test:anchor\", options: {priority: 100}}\n";
    assertTrue(isFaultKnownAfter(time, anchored, Setup.Feature.NETWORK_CHECK));
  }

  @Test
  void brokenDeviceDoesNotCountIfAnotherLevelMayWork() {
    String file =
        PAIR
            + """
                operations: {monitor: 10s}
              - {primitive: outlet, agent: "stonith:fence_simulated", parameters: {pcmk_host_list: n2}}
            fencing:
              - {node: n2, level: 1, devices: [power]}
              - {node: n2, level: 2, devices: [outlet]}
            """;
    assertFalse(isFaultKnownAfter(Duration.ofSeconds(150), file));
  }

  @Test
  void memberWithoutANetworkHasFailedToFence() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.NETWORK_CHECK)) {
      cluster.breakFencing();
      cluster.begin(Step.Kind.ISOLATE, "n1");
      cluster.awaitLog("this node has no network");
      assertTrue(knowsOfFailedFencing(cluster, "n1"));
    }
  }

  @ParameterizedTest
  @CsvSource({"false, PARTITION, true", "false, POWER_LOSS, false", "true, ISOLATE, false"})
  void survivorKnowsWhetherOnlyABrokenDeviceHasSparedIt(
      boolean canPeerFence, Step.Kind fault, boolean isSpared) {
    Setup setup = Setup.of(2, 0, Setup.Feature.PRIORITY_DELAY, Setup.Feature.POWER_CHECK);
    try (ScriptedCluster cluster = new ScriptedCluster(setup)) {
      cluster.simulation.monitorsReadiness = true;
      cluster.start(cluster.configuration());
      cluster.awaitRunning("web", "n1");
      if (!canPeerFence) {
        cluster.begin(Step.Kind.LOSE_POWER_SWITCH, "n1");
        cluster.runFor(Duration.ofMinutes(7));
      }
      cluster.begin(fault, "n1");
      cluster.awaitRunning("web", "n2");
      cluster.runFor(Duration.ofSeconds(30));
      assertEquals(isSpared, knowsOfFailedFencing(cluster, "n2"), cluster::log);
    }
  }

  private static String caller(ScriptedCluster cluster, int workers) {
    return workers == 0
        ? cluster.awaitFollower()
        : cluster.simulation.setup.nodeNames().get(cluster.simulation.setup.members());
  }

  @ParameterizedTest
  @CsvSource({"2, 0", "3, 0", "3, 1"})
  void requestIsRepeatedOnTheOtherLink(int members, int workers) {
    try (ScriptedCluster cluster = start(members, workers)) {
      String node = caller(cluster, workers);
      for (int number = 0; number < 2; number++) {
        int cutLink = number;
        SimulatedNetwork.Filter cut =
            (from, to, link) -> link == cutLink && (from.equals(node) || to.equals(node));
        cluster.simulation.network.cuts.add(cut);

        succeed(cluster, node, set("link" + number));

        assertEquals("link" + number, succeed(cluster, node, GET));
        cluster.runFor(TOOL_TIMEOUT);
        cluster.simulation.network.cuts.remove(cut);
        cluster.runFor(Duration.ofSeconds(20));
      }
      cluster.assertFenced();
    }
  }

  /** The old leader keeps its connections, but neither responds nor replicates. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void requestIsRepeatedToTheNextLeader(int workers) {
    try (ScriptedCluster cluster = start(3, workers)) {
      String node = caller(cluster, workers);
      String leader = cluster.awaitLeader();
      cluster.begin(Step.Kind.BLOCK_REPLICATION, leader);
      cluster.machine(leader).pause(DaemonProcess.EVENT_LOOP, TOOL_TIMEOUT.multipliedBy(2));

      succeed(cluster, node, set("1"));

      assertEquals("1", succeed(cluster, node, GET));
    }
  }

  /** The sender closes a link before the leader does, and the link returns in between. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void delayedCopyDoesNotOverwriteLaterValue(int cutLink) {
    try (ScriptedCluster cluster = start(3, 0)) {
      String node = cluster.awaitFollower();
      List<SimulatedNetwork.Filter> cuts = cluster.simulation.network.cuts;
      cuts.add((from, to, link) -> link == cutLink && to.equals(node));
      cluster.runFor(Duration.ofMillis(700));
      cuts.add((from, to, link) -> link == cutLink && from.equals(node));

      succeed(cluster, node, set("earlier"));
      succeed(cluster, node, set("later"));
      cuts.clear();
      cluster.runFor(TOOL_TIMEOUT);

      assertEquals("later", succeed(cluster, node, GET));
    }
  }

  @Test
  void reportedFailureRestartsTheResource() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      Map<String, String> fail = Map.of("do", "fail", "resource", "web");
      assertEquals(AgentToolResponse.NO_SUCH, call(cluster, "n2", fail).exitCode());

      succeed(cluster, "n1", fail);

      cluster.awaitCall("stop web n1");
      cluster.await("web has restarted", () -> cluster.countCalls("start web") == 2);
      assertTrue(cluster.events().contains("crm_resource --fail"), cluster::events);
    }
  }
}
