package dev.drover.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.Role;
import dev.drover.simulator.forecast.Forecast;
import dev.drover.simulator.forecast.Forecaster;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that the prediction of a fault includes the retry that would follow it. */
class ForecastedRetryTest {
  private static final TransitionPlanner PLANNER =
      TestPlanners.withScores(DefaultScheduler.create());

  private static final String SCENARIO =
      """
      scenario: retry
      cluster:
        nodes: [a, b]
        witnesses: [w]
        resources:
          - {primitive: web, agent: "systemd:web", options: {x-drover-retry-after: 1min}}
          - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
        constraints: [{locate: web, on: a, score: 1}]
      steps:
        - when: [{time-passes: 20s}]
        - when: [{fails: {resource: web, operation: start, on: a}}, {dies: web}, {time-passes: 20s}]
        - when: [{loses-power: b}]
      """;

  @Test
  void serviceReturnsToItsFailedNodeIfTheOtherIsLost() throws InputException {
    Scenario scenario = ScenarioReader.read(SCENARIO, "retry.yaml", Path.of(""));
    ScenarioSimulator simulator = new ScenarioSimulator(PLANNER, scenario);
    simulator.runUnchecked(scenario.steps().get(0));
    StepReport moved = simulator.runUnchecked(scenario.steps().get(1));
    assertThat(moved.servicesAfter().get("b")).containsKey("web");
    List<ScenarioEvent> loss = scenario.steps().get(2).events();

    Forecast forecast =
        new Forecaster(PLANNER, moved.views().get(0).state(), moved.endTime(), 3)
            .run(loss, List.of("b"));

    assertThat(forecast.roles()).containsEntry("web", Map.of("a", Role.STARTED));
  }
}
