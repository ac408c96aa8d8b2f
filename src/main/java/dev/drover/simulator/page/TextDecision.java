package dev.drover.simulator.page;

import dev.drover.controller.transition.Transition;
import dev.drover.format.report.Columns;
import dev.drover.simulator.page.Timeline.Occurrence;
import dev.drover.simulator.page.Timeline.ServiceRow;
import dev.drover.simulator.preview.SimulatedDecision;
import dev.drover.simulator.report.SimulatedDecisionReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes one simulated decision for a terminal, in the layout of a timeline. */
public final class TextDecision {
  private TextDecision() {}

  /** Lists the actions that change something, with their reasons. */
  public static String of(SimulatedDecision simulated) {
    Timeline timeline = DecisionTimeline.of("", simulated);
    Set<String> devices =
        timeline.nodes().stream()
            .flatMap(node -> node.services().stream())
            .filter(ServiceRow::isFencingDevice)
            .map(ServiceRow::name)
            .collect(Collectors.toSet());
    List<List<String>> table = new ArrayList<>();
    for (Occurrence each : timeline.occurrences()) {
      if (each.failed() || !(each.isRoutine() || devices.contains(each.resource()))) {
        table.add(
            List.of(
                each.text(),
                Objects.toString(each.node(), ""),
                Objects.toString(each.reason(), "")));
      }
    }
    table.add(
        0,
        table.isEmpty()
            ? List.of("Nothing that runs would change.")
            : List.of("Action", "Node", "Reason"));
    List<String> lines = new ArrayList<>(simulated.modifications());
    lines.addAll(Columns.align(table));
    if (Objects.requireNonNull(simulated.preview()).transitionState()
        == Transition.State.DEADLOCKED) {
      lines.add(SimulatedDecisionReport.DEADLOCK);
    }
    return String.join("\n", lines) + "\n";
  }
}
