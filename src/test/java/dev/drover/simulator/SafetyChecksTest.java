package dev.drover.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.Notification;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.task.Task;
import dev.drover.simulator.reader.ScenarioReader;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests that scenarios report unsafe clusters, broken plans, and events that never happen. */
class SafetyChecksTest {
  private static final TransitionPlanner PLANNER =
      SchedulerLoader.create(Path.of("rules"))::decideWithAgentCalls;

  private static final String CLUSTER = "scenario: test\ncluster: cluster.yaml\nsteps:\n";

  private static StepReport lastStep(TransitionPlanner planner, String scenario)
      throws InputException {
    List<StepReport> steps =
        ScenarioSimulator.run(
            planner,
            ScenarioReader.read(scenario, "test.yaml", Path.of("scenarios/interruptions")));
    return steps.get(steps.size() - 1);
  }

  private static TransitionPlanner withGraph(UnaryOperator<TransitionGraph> change) {
    return (state, now) -> {
      ExecutableDecision plan = PLANNER.plan(state, now);
      Decision decision = plan.decision();
      return plan.withDecision(
          new Decision(
              decision.assessment(),
              decision.placements(),
              change.apply(decision.transition()),
              decision.executionPolicy(),
              List.of(),
              List.of()));
    };
  }

  @Test
  void secondPromotedInstanceAfterSplitIsViolation() throws InputException {
    StepReport step =
        lastStep(
            PLANNER,
            CLUSTER
                + """
                  - when: [{cluster-options: {fencing-enabled: false, no-quorum-policy: ignore}}]
                  - when: [{network: {splits: [[a], [b, c]]}}]
                """);
    assertTrue(
        step.violations()
            .contains(
                "after promote db on b db is promoted on a and b, although promoted-max is 1"),
        step.violations()::toString);
  }

  @Test
  void planThatIgnoresMandatoryOrderIsViolation() throws InputException {
    TransitionPlanner unordered =
        withGraph(
            graph ->
                new TransitionGraph(
                    graph.actions(),
                    graph.dependencies().stream()
                        .filter(
                            each ->
                                !graph
                                    .actions()
                                    .get(each.after() - 1)
                                    .key()
                                    .equals("address_start_0"))
                        .toList()));
    assertEquals(
        List.of("start address on a began before promote db:0 on a had succeeded"),
        lastStep(unordered, CLUSTER + "  - then: []\n").violations());
  }

  @Test
  void planWithoutPostNotificationIsViolation() throws InputException {
    TransitionPlanner silent =
        withGraph(
            graph ->
                new TransitionGraph(
                    graph.actions().stream().map(SafetyChecksTest::withoutPostPromoteOnC).toList(),
                    graph.dependencies()));
    assertEquals(
        List.of("db on c got no post-promote notification after promote db:0 on a"),
        lastStep(silent, CLUSTER + "  - then: []\n").violations());
  }

  private static Action withoutPostPromoteOnC(Action action) {
    boolean isDropped =
        "c".equals(action.node())
            && new Notification(true, Task.PROMOTE).equals(Notification.of(action.parameters()));
    return new Action(
        action.id(),
        action.kind(),
        action.key(),
        action.resource(),
        action.task(),
        action.intervalMs(),
        action.node(),
        action.required(),
        action.runnable(),
        action.isInGraph() && !isDropped,
        action.migrationAbort(),
        action.parameters(),
        action.reason());
  }

  @Test
  void eventDuringActionThatNeverStartsIsError() throws InputException {
    assertEquals(
        List.of(
            "the events during `promote db on c` did not happen, because that action did not start"),
        lastStep(
                PLANNER,
                CLUSTER + "  - when: [{during: {action: promote db on c, event: {standby: a}}}]\n")
            .errors());
  }
}
