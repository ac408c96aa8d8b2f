package dev.drover.analysis.readiness;

import dev.drover.model.config.ResourceConfig;
import dev.drover.model.plan.JudgedExaminations;
import dev.drover.model.plan.JudgedExaminations.JudgedFault;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.task.Task;
import dev.drover.simulator.exploration.Effect;
import dev.drover.simulator.forecast.Forecast;
import dev.drover.simulator.forecast.Forecaster;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What follows a fault. The cluster also tries a node whose examination has failed, and may then
 * turn to another one.
 *
 * @param firstChoice the forecast in which every start and promotion succeeds
 * @param afterFailedStarts the one in which they fail wherever an examination has failed
 */
record FaultForecast(Forecast firstChoice, Forecast afterFailedStarts) {
  /** Simulates a fault, and does so again if the recovery uses a node that is not ready. */
  static FaultForecast run(
      Forecaster forecaster,
      JudgedExaminations examinations,
      List<ScenarioEvent> events,
      List<String> lostNodes) {
    Forecast first = forecaster.run(events, lostNodes);
    List<JudgedFault> obstacles =
        examinations.faults().stream()
            .filter(each -> each.isObstacle() && each.subject().kind().concernsService())
            .toList();
    if (obstacles.stream()
        .map(JudgedFault::node)
        .distinct()
        .flatMap(first::failedExaminationsOn)
        .findAny()
        .isEmpty()) {
      return new FaultForecast(first, first);
    }
    List<ScenarioEvent> withFailures = new ArrayList<>();
    obstacles.stream().flatMap(FaultForecast::failuresOf).distinct().forEach(withFailures::add);
    withFailures.addAll(events);
    Forecast second = forecaster.run(withFailures, lostNodes);
    // A further fencing may cost the quorum, which a forecast takes for granted.
    return new FaultForecast(
        first, first.fencedNodes().containsAll(second.fencedNodes()) ? second : first);
  }

  private static Stream<ScenarioEvent> failuresOf(JudgedFault fault) {
    return Stream.of(Task.START, Task.PROMOTE)
        .map(task ->
            new AgentEvent.OperationFails(
                fault.subject().resource(),
                task.text(),
                fault.node(),
                OcfExitCode.GENERIC_ERROR,
                Integer.MAX_VALUE,
                ""));
  }

  /**
   * Returns the forecast in which a service recovers despite failed starts, or else the one that
   * shows its obstacle.
   */
  Forecast of(ResourceConfig service) {
    return afterFailedStarts == firstChoice || !recovers(afterFailedStarts.effectOn(service))
        ? firstChoice
        : afterFailedStarts;
  }

  static boolean recovers(Effect effect) {
    return !effect.nodes().isEmpty() && effect.kind() != Effect.Kind.BLOCKED;
  }
}
