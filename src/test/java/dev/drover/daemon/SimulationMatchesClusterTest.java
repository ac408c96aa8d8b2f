package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.levels.TestLevel;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.task.Task;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.TestPlanners;
import dev.drover.simulator.reader.ScenarioReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Shows that a running cluster acts as the simulator predicts. Both use the same cluster file, with
 * shorter monitor intervals and fencing delays. Only the agents of the running cluster are
 * simulated.
 */
@ResourceLock(TestCluster.SECOND_LOCK)
@Tag(TestLevel.REAL)
class SimulationMatchesClusterTest {
  private static final String SCENARIO =
      """
      scenario: the-validator-pair-as-it-lives
      about: What is done to the live pair, too.
      cluster: cluster.yaml
      start: unseen
      steps:
        - when: [{comes-up: [pcmk1, pcmk2]}]
        - when: [{fails: {resource: peerservice, operation: monitor, on: pcmk1, code: 7}}]
        - when: [{standby: pcmk1}]
        - when: [{unstandby: pcmk1}]
        - when: [{loses-power: pcmk2}]
        - when: [{comes-up: pcmk2}]
      """;

  @TempDir Path folder;

  private final SimulatedAgents fakeAgents = new SimulatedAgents();
  private int comparedCount;

  @Test
  void validatorPairActsAsSimulated() throws Exception {
    String text =
        Files.readString(Path.of("src/test/simulation/validators/unprotected/validator-pair.yaml"))
            .replace("monitor: 10s", "monitor: 1s")
            .replace("monitor: 1min", "monitor: 1s")
            .replace("priority-fencing-delay: 15s", "priority-fencing-delay: 1s");
    List<StepReport> steps = simulate(text);
    try (TestCluster cluster =
        new TestCluster(folder, "pcmk1", "pcmk2")
            .withSlowFailureDetection()
            .withSimulatedAgents(fakeAgents)) {
      cluster.start("pcmk1", "pcmk2").applyConfiguration(text);
      compare(cluster, steps.get(0));
      fakeAgents.stopService("peerservice", "pcmk1");
      compare(cluster, steps.get(1));
      setStandby(cluster, Map.of("value", "on"));
      compare(cluster, steps.get(2));
      setStandby(cluster, Map.of());
      compare(cluster, steps.get(3));
      cluster.powerOff("pcmk2");
      fakeAgents.stopServicesOn("pcmk2");
      compare(cluster, steps.get(4));
      assertEquals(List.of("pcmk2"), cluster.fencedNodes());
      assertEquals(List.of("pcmk2"), fencedNodes(steps));
      cluster.start("pcmk2");
      compare(cluster, steps.get(5));
      assertEquals(List.of(), cluster.unexpectedErrors());
    }
  }

  private List<StepReport> simulate(String text) throws Exception {
    Path file = folder.resolve("simulated");
    Files.createDirectory(file);
    Files.writeString(file.resolve("cluster.yaml"), text);
    List<StepReport> steps =
        ScenarioSimulator.run(
            TestPlanners.explaining(SchedulerLoader.create(Path.of("rules"))),
            ScenarioReader.read(SCENARIO, "events", file));
    steps.forEach(step -> assertTrue(step.holds(), () -> step.violations() + " " + step.errors()));
    return steps;
  }

  private static void setStandby(TestCluster cluster, Map<String, String> value) throws Exception {
    Map<String, String> arguments = new TreeMap<>(value);
    arguments.putAll(Map.of("kind", "NODE_ATTRIBUTE", "subject", "pcmk1", "name", "standby"));
    CommandResponse response = cluster.sendCommand("amend", arguments);
    assertEquals(0, response.exitCode(), () -> response.text() + "\n" + cluster.log());
  }

  private static List<String> fencedNodes(List<StepReport> steps) {
    return steps.stream()
        .flatMap(step -> step.performedActions().stream())
        .map(performed -> performed.executed().action())
        .filter(action -> action.kind() == ExecutorKind.FENCE)
        .map(Action::node)
        .toList();
  }

  private static List<ExecutedOperation> simulatedActions(StepReport step) {
    List<ExecutedOperation> operations = new ArrayList<>();
    step.performedActions().stream()
        .filter(performed -> !performed.isResultLost())
        .map(performed -> performed.executed().action())
        .filter(action -> action.kind() == ExecutorKind.RESOURCE)
        // The daemon starts and monitors fencing devices itself, without a resource agent.
        .filter(action -> !String.valueOf(action.resource()).startsWith("fence-"))
        .forEach(action ->
            operations.add(
                new ExecutedOperation(
                    action.task() == Task.MONITOR && action.intervalMs() == 0
                        ? "probe"
                        : action.task().text(),
                    String.valueOf(action.resource()),
                    String.valueOf(action.node()))));
    return operations;
  }

  private void compare(TestCluster cluster, StepReport step) throws Exception {
    List<ExecutedOperation> expected = simulatedActions(step);
    assertFalse(expected.isEmpty(), "each step has operations");
    try {
      cluster.waitUntil(
          "as many operations are done as in the simulation",
          () -> fakeAgents.operationsSince(comparedCount).size() >= expected.size());
      cluster.waitUntil("the cluster is idle", cluster::isIdle);
    } finally {
      assertEquals(
          "simulated:\n" + ExecutedOperation.describeOrder(expected),
          "simulated:\n"
              + ExecutedOperation.describeOrder(fakeAgents.operationsSince(comparedCount)),
          () ->
              "simulated "
                  + expected
                  + "\nlive "
                  + fakeAgents.operationsSince(comparedCount)
                  + "\n"
                  + cluster.log());
    }
    comparedCount += fakeAgents.operationsSince(comparedCount).size();
  }
}
