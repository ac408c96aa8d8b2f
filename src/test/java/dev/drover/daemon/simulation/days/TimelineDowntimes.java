package dev.drover.daemon.simulation.days;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.task.Task;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.exploration.FaultSequence;
import dev.drover.simulator.page.TextTimeline;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The downtimes that a user reads in the timeline of a scenario with a fault of {@code explore}.
 */
final class TimelineDowntimes {
  private final Scenario start;
  private final String before;
  private final String after;
  private final List<PerformedAction> actions;

  TimelineDowntimes(
      TransitionPlanner planner, Scenario start, FaultSequence faults, Duration wait) {
    this.start = start;
    ScenarioSimulator simulator = new ScenarioSimulator(planner, start);
    List<StepReport> steps = new ArrayList<>();
    start.steps().forEach(step -> steps.add(simulator.runUnchecked(step)));
    before = lineOfDowntimes(steps);
    faults.steps().forEach(step -> steps.add(simulator.runUnchecked(step)));
    List<ScenarioEvent> passes = List.of(new ScenarioEvent.TimePasses(wait));
    steps.add(simulator.runUnchecked(new Scenario.Step("time passes", passes, List.of())));
    after = lineOfDowntimes(steps);
    actions = steps.stream().flatMap(step -> step.performedActions().stream()).toList();
  }

  /** Whether an operation that has failed is forgotten only minutes later, and then repeated. */
  boolean waitsForExpiry() {
    return actions.stream()
        .filter(each -> !each.succeeded() && each.action().task() != Task.MONITOR)
        .anyMatch(failed ->
            actions.stream()
                .filter(each -> each.startTime().isAfter(failed.endTime().plusSeconds(60)))
                .anyMatch(each -> each.action().task() == Task.CLEAR_FAIL_COUNT));
  }

  private String lineOfDowntimes(List<StepReport> steps) {
    return TextTimeline.of(start, steps, false)
        .lines()
        .filter(line -> line.startsWith("Downtime"))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the longest downtime that the fault adds to any primitive of a service. */
  Duration of(String service) {
    return Duration.ofSeconds(
        primitivesOf(service)
            .mapToLong(each -> seconds(after, each) - seconds(before, each))
            .max()
            .orElseThrow());
  }

  /** Whether the timeline remarks that a primitive of the service does not serve in the end. */
  boolean isStillDown(String service) {
    return primitivesOf(service)
        .flatMap(each -> find(after, each))
        .anyMatch(found -> found.group(2) != null);
  }

  private Stream<String> primitivesOf(String service) {
    return ServiceNames.primitivesOf(start.cluster().configuration(), service);
  }

  private static long seconds(String line, String primitive) {
    return find(line, primitive).mapToLong(found -> Long.parseLong(found.group(1))).sum();
  }

  private static Stream<MatchResult> find(String line, String primitive) {
    return Pattern.compile(" " + Pattern.quote(primitive) + " (\\d+) s( \\()?")
        .matcher(line)
        .results();
  }
}
