package dev.drover.simulator.page;

import dev.drover.format.Prose;
import dev.drover.model.NaturalOrder;
import dev.drover.model.Role;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioEvent.TimePasses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The first step of a scenario, if it only starts the services and nothing goes wrong.
 *
 * @param end when its last service started, since the start
 * @param summary what runs where afterwards
 */
record Startup(Duration end, String summary) {
  private static final int MAX_NAMED = 8;

  /** Returns the start-up; empty if it is eventful, or if the scenario is about nothing else. */
  static Optional<Startup> of(Scenario scenario, List<StepReport> steps) {
    StepReport first = steps.get(0);
    boolean isUneventful =
        first.holds()
            && first.rounds().stream()
                .allMatch(
                    round -> round.decision().executionPolicy().timedWaits().waits().isEmpty())
            && first.appliedEvents().stream()
                .allMatch(applied ->
                    applied.event() instanceof TimePasses
                        || applied.time().equals(first.startTime()))
            && first.performedActions().stream()
                .allMatch(each -> each.succeeded() && !OccurrenceFactory.isFencing(each.action()));
    if (steps.size() == 1 || scenario.beginsWithHistory() || !isUneventful) {
      return Optional.empty();
    }
    return first.stateChanges().stream()
        .filter(change -> !change.runningServices().values().stream().allMatch(Map::isEmpty))
        .reduce((earlier, later) -> later)
        .map(last ->
            new Startup(
                Duration.between(scenario.startTime(), last.time()),
                "start-up: " + summarize(first, Downtime.findServices(steps))));
  }

  private static String summarize(StepReport step, List<String> services) {
    Map<String, List<String>> byNode = new TreeMap<>(NaturalOrder.NAMES);
    for (String service : services) {
      SimulatedMachines.rolesByMachine(step.servicesAfter(), service)
          .forEach((node, role) ->
              byNode
                  .computeIfAbsent(node, name -> new ArrayList<>())
                  .add(service + (role == Role.PROMOTED ? " (promoted)" : "")));
    }
    int count = byNode.values().stream().mapToInt(List::size).sum();
    if (count == 0 || count > MAX_NAMED) {
      return "%s on %s"
          .formatted(Prose.count(count, "service"), Prose.count(byNode.size(), "node"));
    }
    return byNode.entrySet().stream()
        .map(node -> node.getKey() + " runs " + String.join(", ", node.getValue()))
        .collect(Collectors.joining("; "));
  }
}
