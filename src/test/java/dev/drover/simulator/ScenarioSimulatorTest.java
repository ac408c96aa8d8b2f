package dev.drover.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.StepReport.ExpectationResult;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Expectation.ActionPattern;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.QuorumRule;
import dev.drover.simulator.scenario.Scenario.Step;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the simulator with the decisions of {@link RulelessScheduler}. */
class ScenarioSimulatorTest {
  private static final Instant START_TIME = Instant.parse("2026-01-01T00:00:00Z");

  private ScenarioSimulator createSimulator(ClusterState state) {
    return createSimulator(new RulelessScheduler(), state);
  }

  private ScenarioSimulator createSimulator(TransitionPlanner planner, ClusterState state) {
    return new ScenarioSimulator(
        planner,
        new Scenario(
            "",
            "",
            state,
            QuorumRule.TWO_NODE,
            START_TIME,
            List.of(),
            List.of(),
            Scenario.Origin.NONE));
  }

  private ScenarioSimulator createTwoNodeCluster() {
    return createSimulator(
        TestClusters.of(
            List.of("dock", "quay"),
            TestClusters.primitive("shop"),
            TestClusters.device("power", Map.of())));
  }

  private static StepReport runStep(ScenarioSimulator simulator, ScenarioEvent... events) {
    return simulator.run(new Step(null, List.of(events), List.of()), List.of());
  }

  private static List<String> describeActions(StepReport step) {
    return new PerformedActionLog(step)
        .actions().stream().map(PerformedActionLog::describe).toList();
  }

  private static ExpectationResult check(StepReport step, Expectation expectation) {
    return new ExpectationChecker(step).check(expectation);
  }

  @Test
  void startsAndMonitorsAResource() {
    StepReport step = runStep(createTwoNodeCluster());
    assertEquals(List.of("start shop on dock", "monitor shop on dock"), describeActions(step));
    assertNull(check(step, new Expectation.Runs("shop", List.of("dock"), null)).actual());
    assertEquals(Duration.ofSeconds(2), Duration.between(START_TIME, step.endTime()));
  }

  @Test
  void fencesALostNodeBeforeItsResourceStartsElsewhere() {
    ScenarioSimulator simulator = createTwoNodeCluster();
    runStep(simulator);
    StepReport step = runStep(simulator, new NodeEvent.LosesPower("dock"));
    assertEquals(
        List.of("fence dock", "start shop on quay", "monitor shop on quay"), describeActions(step));
    assertEquals(List.of(), step.violations());
  }

  @Test
  void givesUpFencingWhenNoDeviceWorks() {
    ScenarioSimulator simulator = createTwoNodeCluster();
    runStep(simulator);
    StepReport step =
        runStep(
            simulator,
            new AgentEvent.FencingDeviceFails("power"),
            new NodeEvent.DaemonFails("dock"));
    assertEquals(List.of("gave up fencing dock after 10 attempts"), step.notes());
    assertTrue(describeActions(step).stream().allMatch("fence dock (failed)"::equals));
    StepReport stepAfterRepair = runStep(simulator, new AgentEvent.FencingDeviceRepaired("power"));
    assertEquals("fence dock", describeActions(stepAfterRepair).get(0));
  }

  @Test
  void firstOfTwoPartitionsThatFenceEachOtherWins() {
    ScenarioSimulator simulator = createTwoNodeCluster();
    runStep(simulator);
    StepReport step =
        runStep(
            simulator, new ScenarioEvent.NetworkSplits(List.of(List.of("dock"), List.of("quay"))));
    assertTrue(
        check(
                step,
                new Expectation.ActionDone(
                    new ActionPattern(ActionPattern.ActionType.FENCE, "quay", null)))
            .holds());
    assertFalse(
        check(
                step,
                new Expectation.ActionDone(
                    new ActionPattern(ActionPattern.ActionType.FENCE, "dock", null)))
            .holds());
    assertEquals(
        List.of(List.of("dock")),
        step.views().stream().map(StepReport.PartitionView::members).toList());
    assertNull(check(step, new Expectation.NeverActiveTwice("shop")).actual());
  }

  @Test
  void healedNetworkKeepsWhatEachPartitionKnowsOfItsNodes() {
    ScenarioSimulator simulator =
        createSimulator(TestClusters.of(List.of("dock", "quay"), TestClusters.primitive("shop")));
    runStep(simulator);
    StepReport step =
        runStep(
            simulator,
            new ScenarioEvent.NetworkSplits(List.of(List.of("dock"), List.of("quay"))),
            new ScenarioEvent.NetworkHeals());
    assertEquals(
        List.of(List.of("dock", "quay")),
        step.views().stream().map(StepReport.PartitionView::members).toList());
    assertEquals(List.of(), describeActions(step));
  }

  @Test
  void wrongConfirmationThatANodeIsOffMakesAResourceActiveTwice() {
    ScenarioSimulator simulator = createTwoNodeCluster();
    runStep(simulator);
    StepReport step =
        runStep(
            simulator,
            new AgentEvent.FencingDeviceFails("power"),
            new NodeEvent.DaemonFails("dock"),
            new NodeEvent.ConfirmedOff("dock"));
    assertEquals(
        "after start shop on quay shop runs on dock and quay",
        check(step, new Expectation.NeverActiveTwice("shop")).actual());
    assertEquals(List.of("after start shop on quay shop runs on dock and quay"), step.violations());
    assertFalse(step.holds());
  }

  @Test
  void nextMonitorFindsADeadService() {
    ScenarioSimulator simulator = createTwoNodeCluster();
    runStep(simulator);
    StepReport stepWithoutMonitor = runStep(simulator, new AgentEvent.ServiceDies("shop", null));
    assertEquals(List.of(), describeActions(stepWithoutMonitor));
    StepReport step = runStep(simulator, new ScenarioEvent.TimePasses(Duration.ofSeconds(30)));
    assertEquals(List.of("start shop on dock", "monitor shop on dock"), describeActions(step));
    assertNull(check(step, new Expectation.FailureCount("shop", "dock", 1)).actual());
    assertEquals(START_TIME.plusSeconds(32), step.endTime());
  }

  @Test
  void retriesAHangingAgentAfterItsTimeout() {
    ScenarioSimulator simulator = createTwoNodeCluster();
    StepReport step = runStep(simulator, new AgentEvent.OperationHangs("shop", "start", null, 1));
    assertEquals(
        List.of("start shop on dock (timed out)", "start shop on dock", "monitor shop on dock"),
        describeActions(step));
    assertEquals(Duration.ofSeconds(22), Duration.between(START_TIME, step.endTime()));
  }

  @Test
  void reportsAClusterThatNeverBecomesIdle() {
    ScenarioSimulator simulator = createTwoNodeCluster();
    StepReport step =
        runStep(
            simulator,
            new AgentEvent.OperationFails("shop", "start", null, 1, Integer.MAX_VALUE, ""));
    assertEquals(List.of("the cluster is still not idle after 200 decisions"), step.errors());
    assertFalse(step.holds());
  }

  @Test
  void describesShutdownWithoutAResource() {
    ScenarioSimulator simulator =
        createSimulator(
            SchedulerLoader.create(Path.of("rules"))::decideWithAgentCalls,
            TestClusters.of(List.of("dock", "quay"), TestClusters.device("power", Map.of())));
    runStep(simulator);
    List<String> actions = describeActions(runStep(simulator, new NodeEvent.ShutsDown("quay")));
    assertTrue(actions.contains("do_shutdown on quay"), actions::toString);
  }

  @Test
  void failedExpectationSaysWhatIsTrueInstead() {
    StepReport step = runStep(createTwoNodeCluster());
    assertEquals(
        "shop runs on dock",
        check(step, new Expectation.Runs("shop", List.of("quay"), null)).actual());
    assertEquals("shop runs on dock", check(step, new Expectation.Stopped("shop")).actual());
    assertEquals(
        "actions performed: start shop on dock, monitor shop on dock",
        check(step, new Expectation.NoAction()).actual());
    assertEquals(
        "it did start shop on dock",
        check(
                step,
                new Expectation.ActionNotDone(
                    new ActionPattern(ActionPattern.ActionType.START, "shop", null)))
            .actual());
    assertEquals(
        "quay is online",
        check(step, new Expectation.NodeIs("quay", Expectation.NodeCondition.OFFLINE, null))
            .actual());
    assertTrue(
        check(
                step,
                new Expectation.ActionsInOrder(
                    List.of(
                        new ActionPattern(ActionPattern.ActionType.START, "shop", "dock"),
                        new ActionPattern(ActionPattern.ActionType.MONITOR, "shop", "dock"))))
            .holds());
    assertFalse(
        check(
                step,
                new Expectation.ActionsInOrder(
                    List.of(
                        new ActionPattern(ActionPattern.ActionType.MONITOR, "shop", "dock"),
                        new ActionPattern(ActionPattern.ActionType.START, "shop", "dock"))))
            .holds());
  }
}
