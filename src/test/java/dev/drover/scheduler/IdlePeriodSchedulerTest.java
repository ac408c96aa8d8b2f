package dev.drover.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.status.ClusterState;
import dev.drover.policy.Sweeps;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.exploration.StartingPoint;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.state.StatusDraft;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the decisions of idle periods with those that the rules make each time. */
class IdlePeriodSchedulerTest {
  private static final Scheduler SCHEDULER = SchedulerLoader.create(Path.of("rules"));

  private static final String CLUSTER =
      """
      nodes: [a, b]
      options: {fencing-enabled: false}
      resources:
        - {primitive: web, agent: "systemd:web", operations: {monitor: 10s}, options: {failure-timeout: 10min}}
      """;

  private final IdlePeriodScheduler periods = new IdlePeriodScheduler(SCHEDULER);

  private static StepReport settle(String cluster, ScenarioEvent... events) throws InputException {
    TransitionPlanner planner = SCHEDULER::decideWithAgentCalls;
    Scenario scenario =
        StartingPoint.of(
                "test",
                ClusterFileReader.read(cluster, "test"),
                Instant.parse("2026-03-02T08:00:00Z"),
                planner)
            .scenario();
    ScenarioSimulator simulator = new ScenarioSimulator(planner, scenario);
    scenario.steps().forEach(simulator::runUnchecked);
    return simulator.runUnchecked(new Scenario.Step("events", List.of(events), List.of()));
  }

  private static StepReport afterFailure() throws InputException {
    return settle(
        CLUSTER,
        new ScenarioEvent.AgentEvent.ServiceDies("web", "a"),
        new ScenarioEvent.TimePasses(Duration.ofSeconds(20)));
  }

  private TransitionGraph planAfter(StepReport step, int minutes) {
    return planAt(step.views().get(0).state(), step.endTime().plusSeconds(60L * minutes));
  }

  /** Returns a plan, after comparing it and its explanation with those of the rules. */
  private TransitionGraph planAt(ClusterState state, Instant time) {
    Decision actual = periods.decideWithAgentCalls(state, time).decision();
    Decision expected = SCHEDULER.decideWithAgentCalls(state, time).decision();
    assertThat(actual.transition()).isEqualTo(expected.transition());
    assertThat(actual.explanation().explain("web"))
        .isEqualTo(expected.explanation().explain("web"));
    return actual.transition();
  }

  @Test
  void keepsThePlanUntilAFailureExpires() throws InputException {
    StepReport step = afterFailure();
    TransitionGraph first = planAfter(step, 0);

    assertThat(planAfter(step, 1)).isSameAs(first);
    assertThat(planAfter(step, 10).executedActions()).isNotEmpty();
    assertThat(planAfter(step, 9)).isSameAs(first);
  }

  @Test
  void noticesADeadlineThatItHasNotExpected() throws InputException {
    StepReport step =
        settle(CLUSTER.replace("false}", "false, shutdown-lock: true, shutdown-lock-limit: 5min}"));
    Instant start = step.endTime();
    StatusDraft draft = new StatusDraft(step.views().get(0).state());
    draft.node("b").setShutdownLock("web", String.valueOf(start.getEpochSecond()));
    draft.node("b").markOffline();
    draft.node("a").removeOperations("web", operation -> true);
    draft.node("a").markOffline();
    ClusterState state = draft.toState();

    assertThat(planAt(state, start).executedActions()).isEmpty();
    assertThat(planAt(state, start.plusSeconds(60)).executedActions()).isEmpty();
    assertThat(planAt(state, start.plusSeconds(600)).executedActions()).isNotEmpty();
  }

  @Test
  void followsADateConditionThatBeginsAndEndsWithinThePeriod() throws InputException {
    StepReport step =
        settle(
            CLUSTER
                + "constraints: [{locate: web, score: -INFINITY, where: {date: {during: {hours: 9}}}}]");

    assertThat(planAfter(step, 0).executedActions()).isEmpty();
    assertThat(planAfter(step, 90).executedActions()).isNotEmpty();
    assertThat(planAfter(step, 150).executedActions()).isEmpty();
  }

  /** The sample has waits that end, become overdue, and depend on which follower is ahead. */
  static Stream<Path> scenariosOfSigners() throws IOException {
    if (!Sweeps.IS_EXHAUSTIVE) {
      return Stream.of(
              "handover/promoted-signer.yaml",
              "handover/power-loss-with-a-lagging-backup.yaml",
              "ethereum-validator/standby-ends-without-new-blocks.yaml")
          .map(name -> Path.of("scenarios", name));
    }
    List<Path> all = new ArrayList<>();
    for (String folder : List.of("handover", "validator-pair", "ethereum-validator")) {
      try (Stream<Path> files = Files.list(Path.of("scenarios", folder))) {
        files
            .filter(file -> file.toString().endsWith(".yaml") && !file.endsWith("cluster.yaml"))
            .forEach(all::add);
      }
    }
    return all.stream().sorted();
  }

  @ParameterizedTest
  @MethodSource("scenariosOfSigners")
  void decidesAboutEachBlockAsTheRulesDo(Path file) throws IOException, InputException {
    Scenario scenario =
        ScenarioReader.read(Files.readString(file), file.toString(), file.getParent());

    assertThat(ScenarioSimulator.run(this::decideAndCompare, scenario)).allMatch(StepReport::holds);
  }

  /** Most of these decisions are reused without a second one at the end of their period. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "defaults/failed-starts-are-retried.yaml",
        "defaults/restarts-and-then-moves.yaml",
        "failures/on-fail-stop-expires.yaml",
        "shutdown-lock/limit.yaml"
      })
  void decidesAboutFailuresAsTheRulesDo(String name) throws IOException, InputException {
    decidesAboutEachBlockAsTheRulesDo(Path.of("scenarios", name));
  }

  /** {@link ClockDependence} relies on this. */
  @Test
  void onlyBuiltInRulesForSignersReadAnAge() {
    assertThat(SCHEDULER.rules().catalogue().rules())
        .filteredOn(rule -> !rule.stage().startsWith("8") && !rule.stage().startsWith("9"))
        .extracting(RuleDescription::text)
        .filteredOn(ClockDependence::mentionsAge)
        .isNotEmpty()
        .allMatch(text -> text.matches("(?s).*\\n  (exists )?Signer\\(.*"));
  }

  private ExecutableDecision decideAndCompare(ClusterState state, Instant now) {
    ExecutableDecision actual = periods.decideWithAgentCalls(state, now);
    ExecutableDecision expected = SCHEDULER.decideWithAgentCalls(state, now);
    Decision comparable =
        expected
            .decision()
            .withExplanation(actual.decision().explanation())
            .withChecks(actual.decision().checks());
    assertEquals(comparable, actual.decision());
    assertEquals(expected.agentCalls(), actual.agentCalls());
    assertEquals(expected.notifyCalls(), actual.notifyCalls());
    return actual;
  }

  @Test
  void newBlocksNeedNoDecision() throws IOException, InputException {
    StepReport step = settle(Files.readString(Path.of("scenarios/validator-pair/cluster.yaml")));
    TransitionGraph first =
        periods
            .decideWithAgentCalls(step.views().get(0).state(), step.endTime())
            .decision()
            .transition();
    Instant later = step.endTime().plusSeconds(2);

    assertThat(decideAndCompare(withBlock(step, "pcmk1", later), later).decision().transition())
        .isSameAs(first);
  }

  @Test
  void followsALocationThatReadsTheBlockTime() throws InputException {
    StepReport step =
        settle(
            CLUSTER
                + "constraints: [{locate: web, score: -INFINITY, where: {attribute: block-time, is: 5000}}]");

    assertThat(
            planAt(withBlock(step, "a", Instant.ofEpochSecond(4)), step.endTime())
                .executedActions())
        .isEmpty();
    assertThat(
            planAt(withBlock(step, "a", Instant.ofEpochSecond(5)), step.endTime())
                .executedActions())
        .isNotEmpty();
  }

  private static ClusterState withBlock(StepReport step, String node, Instant block) {
    StatusDraft draft = new StatusDraft(step.views().get(0).state());
    draft.node(node).attributes().put("block-time", Long.toString(block.toEpochMilli()));
    return draft.toState();
  }
}
