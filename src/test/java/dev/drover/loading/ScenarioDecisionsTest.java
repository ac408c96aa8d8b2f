package dev.drover.loading;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.TestPlanners;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the decisions of scenarios, and compares their actions with those of a full run. */
class ScenarioDecisionsTest {
  private static final Scheduler BUILT_IN = SchedulerLoader.create(Path.of("rules"));

  private static final String FAILURE_AND_WAIT =
      """
      scenario: waiting
      cluster:
        nodes: [a, b]
        options: {fencing-enabled: false}
        resources: [{primitive: web, agent: "systemd:web"}]
      steps:
        - then: [{runs: web, on: a}]
        - when: [dies: web, time-passes: 1min]
        - when: [time-passes: %s, dies: web, time-passes: 10min]
      """;

  private static final String BAN =
      """
      import dev.drover.model.fact.*;

      rule "The service leaves its first node"
      when
        Node(name == "a", $n : id)
        %s
      then
        insertLogical(new Ban("web", $n, "the policy"));
      end
      """;

  /** How often a controller has asked for a plan, and how often the rules have run for that. */
  private record Cost(int plans, int decisions) {}

  @TempDir private Path folder;

  private Scenario read(String text) throws InputException {
    return ScenarioReader.read(text, "test.yaml", folder);
  }

  private Scheduler banIf(String condition) throws IOException {
    Files.writeString(folder.resolve("policy.yaml"), "fail-closed: false\n");
    Path stage = Files.createDirectories(folder.resolve("3-score"));
    Files.writeString(stage.resolve("own.drl"), BAN.formatted(condition));
    return SchedulerLoader.create(folder);
  }

  private Cost costOf(Scheduler scheduler, String scenario) throws InputException {
    AtomicInteger plans = new AtomicInteger();
    AtomicInteger decisions = new AtomicInteger();
    TransitionPlanner planner =
        ScenarioDecisions.create(scheduler.observedBy(facts -> decisions.incrementAndGet()), false);
    TransitionPlanner counting =
        new TransitionPlanner() {
          @Override
          public ExecutableDecision plan(ClusterState state, Instant now) {
            plans.incrementAndGet();
            return planner.plan(state, now);
          }

          @Override
          public Instant keepsPlanUntil(ClusterState state, Instant now) {
            return planner.keepsPlanUntil(state, now);
          }
        };
    assertThat(ScenarioSimulator.run(counting, read(scenario))).allMatch(StepReport::holds);
    return new Cost(plans.get(), decisions.get());
  }

  private static List<String> actionsOf(TransitionPlanner planner, Scenario scenario) {
    return ScenarioSimulator.run(planner, scenario).stream()
        .flatMap(step -> step.performedActions().stream())
        .map(each -> each.startTime() + " " + each.action().key() + " " + each.action().node())
        .toList();
  }

  @Test
  void aQuietDayCostsAsMuchAsAnHour() throws InputException {
    assertThat(costOf(BUILT_IN, FAILURE_AND_WAIT.formatted("23h")))
        .isEqualTo(costOf(BUILT_IN, FAILURE_AND_WAIT.formatted("1h")));
  }

  @Test
  void alsoWithAPolicyWhoseTimedRuleLacksAnotherFact() throws IOException, InputException {
    Scheduler policy = banIf("NodeAttribute(name == \"at-night\") CurrentTime(seconds > 0)");

    assertThat(costOf(policy, FAILURE_AND_WAIT.formatted("23h")))
        .isEqualTo(costOf(policy, FAILURE_AND_WAIT.formatted("1h")));
  }

  @Test
  void aDateConditionNeedsADecisionOnlyWhenItChanges() throws InputException {
    String ban =
        "  constraints: [{locate: web, score: -INFINITY, where: {date: {during: {hours: 1}}}}]";
    String withDate = FAILURE_AND_WAIT.replace("steps:", ban + "\nsteps:");
    Scenario scenario = read(withDate.formatted("3h"));

    assertThat(costOf(BUILT_IN, withDate.formatted("23h")).decisions())
        .isEqualTo(costOf(BUILT_IN, withDate.formatted("3h")).decisions());
    assertThat(actionsOf(ScenarioDecisions.create(BUILT_IN, false), scenario))
        .anyMatch(action -> action.matches(".*T02:00:.* web_start_0 .*"))
        .isEqualTo(actionsOf(TestPlanners.withScores(BUILT_IN), scenario));
  }

  /** Each condition is true from the second to the third hour, and asks for no decision. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "CurrentTime(seconds % 86400 > 3600, seconds % 86400 < 7200)",
        "TrueSince(subject == \"web\", age > 3600, age < 7200)"
      })
  void aRuleThatReadsTheClockActsOnTime(String condition) throws IOException, InputException {
    Scheduler policy = banIf(condition);
    Scenario scenario = read(FAILURE_AND_WAIT.formatted("3h"));

    assertThat(actionsOf(ScenarioDecisions.create(policy, false), scenario))
        .anyMatch(action -> action.matches(".*T01:0.* web_start_0 b"))
        .isEqualTo(actionsOf(TestPlanners.withScores(policy), scenario));
  }

  @Test
  void theRechecksResumeAtTheirTimesAfterAQuietPeriod() throws IOException, InputException {
    Scheduler policy =
        banIf("CurrentFailCount(count == 2) CurrentTime(seconds % 86400 > 3 * 3600 + 400)");
    Scenario scenario = read(FAILURE_AND_WAIT.formatted("3h"));

    assertThat(actionsOf(ScenarioDecisions.create(policy, false), scenario))
        .anyMatch(action -> action.matches(".*T03:07:0.* web_start_0 b"))
        .isEqualTo(actionsOf(TestPlanners.withScores(policy), scenario));
  }

  @Test
  void moreServicesNeedNoMoreDecisions() throws InputException {
    assertThat(costOf(BUILT_IN, startAndPowerLoss(150)).decisions())
        .isEqualTo(costOf(BUILT_IN, startAndPowerLoss(75)).decisions());
  }

  /** Each start of such a service changes an attribute, and one failure interrupts the others. */
  private static String startAndPowerLoss(int services) {
    String resources =
        IntStream.range(0, services)
            .mapToObj(
                "    - {primitive: web%d, agent: 'systemd:web%<d', checks: {up: {tcp: '127.0.0.1:80'}}}"
                    ::formatted)
            .collect(Collectors.joining("\n"));
    return """
    scenario: many
    cluster:
      nodes: [a, b, c]
      resources:
        - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: a b c}}
    %s
    steps:
      - when: [fails: {resource: web0, operation: start}]
      - when: [loses-power: b]
    """
        .formatted(resources);
  }
}
