package dev.drover.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.levels.TestLevel;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.config.FileDefaults;
import dev.drover.model.plan.Action;
import dev.drover.model.status.ClientNetworkReport;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.EarlierFailures;
import dev.drover.model.task.Task;
import dev.drover.policy.ScenarioRun;
import dev.drover.scheduler.IdlePeriodScheduler;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.reader.TestScenarioFiles;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Tests that the defaults of cluster files act on nothing that happened before an upgrade. */
class UpgradedDefaultsTest {
  private static final Scheduler SCHEDULER = DefaultScheduler.create();
  private static final String DIES = "{dies: web}, {time-passes: 20s}";
  private static final String START_FAILS = "{fails: {resource: web, operation: start, on: %s}}";

  /** Runs a scenario with the defaults of release 0.7.0, until it is upgraded. */
  private static final class Run {
    private final ScenarioSimulator simulator;
    private final Scenario scenario;
    private StepReport last;

    /** Skips idle periods, but only on the way to the upgrade. */
    private TransitionPlanner planner = new IdlePeriodScheduler(SCHEDULER)::decideWithAgentCalls;

    Run(Scenario file, int stepsBeforeUpgrade) {
      ClusterState state = file.cluster();
      scenario =
          new Scenario(
              file.name(),
              file.description(),
              new ClusterState(state.configuration().withFileDefaults(null), state.status()),
              file.quorumRule(),
              file.startTime(),
              List.of(),
              file.steps(),
              file.origin(),
              file.usesConnections());
      simulator = new ScenarioSimulator((asked, now) -> planner.plan(asked, now), scenario);
      file.steps().subList(0, stepsBeforeUpgrade).forEach(simulator::runUnchecked);
      planner = SCHEDULER::decideWithAgentCalls;
      last = simulator.run(passing(Duration.ofSeconds(2)), List.of());
    }

    Run upgrade() {
      ClusterState state =
          last.views().stream()
              .map(StepReport.PartitionView::state)
              .filter(each -> each.status().quorate())
              .findFirst()
              .orElse(null);
      // Without a leader, nobody records the upgrade.
      if (state != null) {
        FileDefaults defaults =
            EarlierFailures.beginDefaults(state.status(), last.endTime().toEpochMilli());
        simulator.applyChange(
            new ClusterState(last.configuration().withFileDefaults(defaults), state.status()));
      }
      return this;
    }

    /** Returns all that disturbs a service or node while some minutes pass. */
    List<String> idle() {
      return run(passing(Duration.ofMinutes(3)));
    }

    boolean hasMemberWithoutClients() {
      return last.views().stream()
          .anyMatch(view -> !ClientNetworkReport.lossesIn(view.state().status()).isEmpty());
    }

    List<String> runStep(int number) {
      return run(scenario.steps().get(number));
    }

    private List<String> run(Scenario.Step step) {
      last = simulator.runUnchecked(step);
      return last.performedActions().stream()
          .map(performed -> performed.action())
          .filter(Run::disturbs)
          .map(action -> "%s %s on %s".formatted(action.task(), action.resource(), action.node()))
          .toList();
    }

    private static boolean disturbs(Action action) {
      return action.kind() == Action.ExecutorKind.FENCE
          || (action.kind() == Action.ExecutorKind.RESOURCE
              && (action.task().isStartOrPromote()
                  || action.task().isStopOrDemote()
                  || action.task() == Task.MIGRATE_TO));
    }

    private static Scenario.Step passing(Duration time) {
      return new Scenario.Step(null, List.of(new ScenarioEvent.TimePasses(time)), List.of());
    }
  }

  private static Scenario scenario(String constraints, String... steps) throws InputException {
    String text =
        """
        scenario: upgrade
        cluster:
          nodes: [a, b]
          witnesses: [w]
          resources:
            - {primitive: web, agent: "systemd:web", operations: {monitor: 10s}}
            - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
          constraints: [%s]
        steps:
          - when: [{time-passes: 1min}]
          - when: [%s]
        """
            .formatted(constraints, String.join("]\n  - when: [", steps));
    return ScenarioReader.read(text, "upgrade.yaml", Path.of(""));
  }

  @Test
  void thresholdCountsOnlyLaterFailures() throws InputException {
    String threeFailures = String.join(", ", DIES, DIES, DIES);
    String twoFailures = String.join(", ", DIES, DIES);
    Run run =
        new Run(scenario("{locate: web, on: a, score: 1}", threeFailures, twoFailures, DIES), 2)
            .upgrade();

    assertThat(run.idle()).isEmpty();
    assertThat(run.runStep(2)).contains("start web on a").doesNotContain("start web on b");
    assertThat(run.runStep(3)).contains("start web on b");
  }

  @Test
  void oldBanStaysUntilItsNodeIsNeeded() throws InputException {
    String banned = START_FAILS.formatted("a") + ", " + DIES;
    Run run =
        new Run(
                scenario(
                    "{locate: web, on: a, score: 50}",
                    banned,
                    "{time-passes: 2h}",
                    "{loses-power: b}, {time-passes: 1min}"),
                2)
            .upgrade();

    assertThat(run.runStep(2)).isEmpty();
    assertThat(run.runStep(3)).contains("start web on a");
  }

  @Test
  void serviceThatWasLeftStoppedIsRetriedOnlyAfterItHasRunAgain() throws InputException {
    String banned = String.join(", ", START_FAILS.formatted("a"), START_FAILS.formatted("b"), DIES);
    Run run =
        new Run(
                scenario(
                    "",
                    banned,
                    "{cleaned-up: web}, {time-passes: 1min}",
                    banned + ", {time-passes: 1min}"),
                2)
            .upgrade();

    assertThat(run.idle()).isEmpty();
    assertThat(run.runStep(2)).contains("start web on a");
    assertThat(run.runStep(3)).last().asString().startsWith("start web");
  }

  @Test
  void earlierFailuresStopNoInstanceWhenAnotherOneFails() throws InputException {
    String dies = "{dies: {resource: proxy, on: %1$s}}, {time-passes: 20s}";
    String threeFailures = String.join(", ", dies, dies, dies);
    String text =
        """
        scenario: upgrade
        cluster:
          nodes: [a, b]
          witnesses: [w]
          resources:
            - clone: proxies
              of: {primitive: proxy, agent: "systemd:haproxy", operations: {monitor: 10s}}
            - {primitive: web, agent: "systemd:web"}
            - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
          constraints: [{colocate: web, with: proxies, score: INFINITY}]
        steps:
          - when: [{time-passes: 1min}, %s]
          - when: [%s]
        """
            .formatted(threeFailures.formatted("a"), threeFailures.formatted("b"));
    Run run = new Run(ScenarioReader.read(text, "upgrade.yaml", Path.of("")), 1).upgrade();

    assertThat(run.runStep(1)).isNotEmpty().noneMatch(action -> action.endsWith(" on a"));
  }

  @TestFactory
  @Tag(TestLevel.SWEEPS)
  List<DynamicTest> upgradeChangesNothingAtTheEndOfAnyScenario() throws InputException {
    List<DynamicTest> tests = new ArrayList<>();
    for (Path file : ScenarioRun.files()) {
      Scenario scenario = TestScenarioFiles.read(file);
      if (scenario.cluster().configuration().fileDefaults() != null) {
        tests.add(DynamicTest.dynamicTest(file.toString(), () -> assertUndisturbed(scenario)));
      }
    }
    return tests;
  }

  /**
   * A cluster that is quiet without the upgrade must be so with it. Only a member that no client
   * reaches hands its services over, as it would at any other time.
   */
  private static void assertUndisturbed(Scenario scenario) {
    int steps = scenario.steps().size();
    List<String> disturbances = new Run(scenario, steps).upgrade().idle();
    if (!disturbances.isEmpty()) {
      Run without = new Run(scenario, steps);
      assertThat(without.idle().isEmpty() && !without.hasMemberWithoutClients())
          .as("only the upgrade causes %s", disturbances)
          .isFalse();
    }
  }
}
