package dev.drover.simulator.page;

import dev.drover.model.ElapsedTime;
import dev.drover.model.plan.Action;
import dev.drover.model.status.InstanceName;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.report.ScenarioReport;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioEvent.TimePasses;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes a scenario for a terminal: events, actions with their reasons, and downtimes. */
public final class TextTimeline {
  private record Row(Instant start, Instant end, List<String> cells) {}

  private final Instant start;
  private final ScenarioNarrator narrator;
  private final List<String> services;
  private final TimelineTable table = new TimelineTable("Event or action", "Node", "Reason");

  private TextTimeline(Instant start, List<String> services, ScenarioNarrator narrator) {
    this.narrator = narrator;
    this.start = start;
    this.services = services;
  }

  /**
   * Creates the timeline of a scenario.
   *
   * @param showsStartup whether to list the actions of an uneventful start-up
   */
  public static String of(Scenario scenario, List<StepReport> steps, boolean showsStartup) {
    TextTimeline timeline =
        new TextTimeline(
            scenario.startTime(),
            Downtime.findServices(steps),
            new ScenarioNarrator(scenario, steps));
    Optional<Startup> folded = Startup.of(scenario, steps).filter(startup -> !showsStartup);
    folded.ifPresent(startup -> timeline.addStartup(startup, steps.get(0)));
    for (int i = folded.isPresent() ? 1 : 0; i < steps.size(); i++) {
      timeline.addStep(steps.get(i), i == 0 ? null : steps.get(i - 1));
    }
    return timeline.table.toText("Scenario " + scenario.name(), Downtime.describeAll(steps))
        + ScenarioReport.summarize(scenario.name(), steps)
        + "\n";
  }

  private void addStartup(Startup startup, StepReport step) {
    step.appliedEvents().stream()
        .filter(applied -> !(applied.event() instanceof TimePasses))
        .forEach(applied -> addLine(applied.time(), List.of(EventText.of(applied.event()))));
    addLine(start.plus(startup.end()), List.of(startup.summary()));
    ScenarioReport.describeResults(step, false).forEach(table::addText);
  }

  private void addStep(StepReport step, @Nullable StepReport previous) {
    List<Row> rows = new ArrayList<>();
    for (StepReport.AppliedEvent applied : step.appliedEvents()) {
      rows.add(new Row(applied.time(), applied.time(), List.of(EventText.of(applied.event()))));
    }
    for (StepReport.DecisionRound round : step.rounds()) {
      round.performedActions().stream()
          .filter(this::isShown)
          .forEach(performed ->
              rows.add(toRow(performed, narrator.findReason(step, round, performed.action()))));
    }
    for (WaitPeriod wait : WaitPeriod.allIn(step, previous, start)) {
      rows.add(
          new Row(
              wait.from(),
              wait.from(),
              List.of("  " + wait.text(), Objects.toString(wait.node(), ""), wait.reason())));
    }
    rows.sort(Comparator.comparing(Row::end).thenComparing(Row::start));
    table.addFolded(rows.stream().map(row -> toLine(row.end, row.cells)).toList());
    ScenarioReport.describeResults(step, false).forEach(table::addText);
  }

  private void addLine(Instant time, List<String> cells) {
    table.add(toLine(time, cells));
  }

  private TimelineTable.Row toLine(Instant time, List<String> cells) {
    return new TimelineTable.Row(ElapsedTime.format(start, time), cells);
  }

  /** Routine operations, and those of fencing devices, matter only if they fail. */
  private boolean isShown(PerformedAction performed) {
    Action action = performed.action();
    String service = performed.service();
    boolean isRoutine =
        OccurrenceFactory.ROUTINE_TASKS.contains(action.task())
            || (service != null && !services.contains(InstanceName.primitiveOf(service)));
    return action.kind() != Action.ExecutorKind.PSEUDO && !(isRoutine && performed.succeeded());
  }

  private static Row toRow(PerformedAction performed, @Nullable String reason) {
    Action action = performed.action();
    String outcome = OccurrenceFactory.describeOutcome(performed);
    String task = OccurrenceFactory.describeTask(action, performed.service());

    // A lost result follows the event that caused the loss.
    return new Row(
        performed.isResultLost() ? performed.endTime() : performed.startTime(),
        performed.endTime(),
        List.of(
            "  " + task + (outcome == null ? "" : ": " + outcome),
            Objects.toString(action.node(), ""),
            Objects.toString(reason, "") + OccurrenceFactory.describeFencing(action)));
  }
}
