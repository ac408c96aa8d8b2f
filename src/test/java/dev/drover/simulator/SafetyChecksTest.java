package dev.drover.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.Notification;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.task.Task;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.TestRuleEngines;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.reader.ScenarioReader;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
              List.of(),
              DecisionExplanation.NONE,
              ConfigurationChecks.NONE));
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
        withGraph(graph ->
            new TransitionGraph(
                graph.actions(),
                graph.dependencies().stream()
                    .filter(each ->
                        !graph.actions().get(each.after() - 1).key().equals("address_start_0"))
                    .toList(),
                List.of()));
    assertEquals(
        List.of("start address on a began before promote db:0 on a had succeeded"),
        lastStep(unordered, CLUSTER + "  - then: []\n").violations());
  }

  @Test
  void planWithoutPostNotificationIsViolation() throws InputException {
    TransitionPlanner silent =
        withGraph(graph ->
            new TransitionGraph(
                graph.actions().stream().map(SafetyChecksTest::withoutPostPromoteOnC).toList(),
                graph.dependencies(),
                List.of()));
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
        action.parameters(),
        action.reason());
  }

  private static List<String> violationsOfGroup(
      TransitionPlanner planner, String options, String events) throws InputException {
    return lastStep(
            planner,
            """
            scenario: test
            cluster:
              options: {fencing-enabled: false}
              nodes: [a, b]
              resources:
                - group: site
                  options: {%s}
                  members:
                    - {primitive: ip, agent: "ocf:pacemaker:Dummy"}
                    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
              constraints: [{locate: ip, on: a, score: 10}, {locate: web, on: a, score: 10}]
            steps:
              - then: [{runs: site, on: a}]
              - when: [%s]
            """
                .formatted(options, events))
        .violations();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void splitGroupIsViolation(boolean migrates) throws InputException {
    Scheduler splitting =
        DefaultScheduler.withRules(
            TestRuleEngines.withoutRule(
                RuleEngine.load(Path.of("rules")),
                "A member of a group follows the member before it"));
    assertEquals(
        List.of(
            "after %s web on b the group site is split: ip runs on a"
                .formatted(migrates ? "migrate_from" : "start")),
        violationsOfGroup(
            splitting::decideWithAgentCalls,
            "resource-stickiness: 100, allow-migrate: " + migrates,
            "{add-constraint: {locate: web, on: b, score: INFINITY}}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      value = {
        "collocated: false ~ {add-constraint: {locate: web, on: b, score: INFINITY}}",
        "allow-migrate: true ~ {standby: a}",
        "ordered: false ~ {standby: a}",
        "priority: 0 ~ {cluster-options: {no-quorum-policy: ignore}}, {stops-answering: a}",
        "priority: 0 ~ {resource-options: {resource: ip, values: {is-managed: false}}},"
            + " {dies: {resource: ip, on: a}}, {started-manually: {resource: ip, on: b}},"
            + " {dies: {resource: web, on: a}}, {time-passes: 1min}",
      })
  void membersOnTwoNodesAreNotAlwaysASplit(String options, String events) throws InputException {
    assertThat(violationsOfGroup(PLANNER, options, events))
        .noneMatch(text -> text.contains("split"));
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
