package dev.drover.simulator.page;

import dev.drover.format.report.AssessmentReport;
import dev.drover.model.Role;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.task.Task;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.AppliedEvent;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.SimulatedMachines.StateChange;
import dev.drover.simulator.page.Timeline.Occurrence;
import dev.drover.simulator.page.Timeline.Period;
import dev.drover.simulator.page.Timeline.View;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent.DaemonFails;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent.LosesPower;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the timeline of a scenario. */
final class ScenarioTimeline {
  private record NodeStateChange(Instant time, String node, String state) {}

  private final Instant start;
  private final ScenarioNarrator narrator;
  private final TimelineRecorder recorder = new TimelineRecorder();
  private final List<Period> periods = new ArrayList<>();
  private final List<Occurrence> occurrences = new ArrayList<>();
  private @Nullable StepReport previous;

  private ScenarioTimeline(Instant start, ScenarioNarrator narrator) {
    this.narrator = narrator;
    this.start = start;
  }

  static Timeline of(Scenario scenario, List<StepReport> steps) {
    ScenarioTimeline timeline =
        new ScenarioTimeline(scenario.startTime(), new ScenarioNarrator(scenario, steps));
    steps.forEach(timeline::add);
    return new Timeline(
        scenario.name(),
        scenario.description(),
        AssessmentReport.date(scenario.startTime()),
        false,
        timeline.periods,
        timeline.recorder.finish(),
        timeline.occurrences,
        Downtime.describeAll(steps),
        Startup.of(scenario, steps).orElse(null));
  }

  private void add(StepReport step) {
    recorder.startPeriod(millis(step.startTime()));
    Stream.concat(
            step.rounds().stream().map(DecisionRound::decision),
            step.views().stream().map(PartitionView::decision))
        .forEach(decision -> recorder.addResources(decision.assessment()));
    addNodeStates(step);
    if (periods.isEmpty()) {
      recorder.setServices(millis(step.startTime()), inWords(step.servicesBefore()), null);
    }
    for (StateChange change : step.stateChanges()) {
      recorder.setServices(
          millis(change.time()), inWords(change.runningServices()), change.cause());
    }
    addOccurrences(step);
    previous = step;
    periods.add(
        new Period(
            step.step().description(),
            millis(step.startTime()),
            millis(step.endTime()),
            step.views().stream()
                .map(view -> new View(view.members(), narrator.inPlainWords(view.decision())))
                .toList(),
            step.expectationResults(),
            Stream.concat(step.violations().stream(), step.errors().stream()).toList(),
            step.notes()));
  }

  private static Map<String, Map<String, String>> inWords(Map<String, Map<String, Role>> running) {
    Map<String, Map<String, String>> words = new LinkedHashMap<>();
    running.forEach((node, roles) -> {
      Map<String, String> labels = new LinkedHashMap<>();
      roles.forEach((service, role) -> labels.put(service, role.label()));
      words.put(node, labels);
    });
    return words;
  }

  private long millis(Instant time) {
    return Duration.between(start, time).toMillis();
  }

  private void addNodeStates(StepReport step) {
    List<NodeStateChange> changes = new ArrayList<>(findPowerLosses(step));
    Set<String> members = new HashSet<>();
    step.rounds().forEach(round -> members.addAll(round.members()));
    step.views().forEach(view -> members.addAll(view.members()));
    for (DecisionRound round : step.rounds()) {
      changes.addAll(
          findStates(round.time(), round.members(), members, round.decision().assessment()));
    }
    for (PartitionView view : step.views()) {
      changes.addAll(findStates(step.endTime(), view.members(), members, view.assessment()));
    }
    changes.stream()
        .sorted(Comparator.comparing(NodeStateChange::time))
        .forEach(
            change -> recorder.setNodeState(millis(change.time()), change.node(), change.state()));
  }

  /**
   * Returns when nodes fail, are fenced or shut down. The next decision may see that later, or
   * there may be none, if no member is left.
   */
  private static List<NodeStateChange> findPowerLosses(StepReport step) {
    List<NodeStateChange> losses = new ArrayList<>();
    for (AppliedEvent applied : step.appliedEvents()) {
      if (applied.event() instanceof LosesPower || applied.event() instanceof DaemonFails) {
        String node = ((NodeEvent) applied.event()).node();
        losses.add(new NodeStateChange(applied.time(), node, AssessmentReport.OFFLINE_STATE));
      }
    }
    for (PerformedAction performed : step.performedActions()) {
      Action action = performed.action();
      String node = action.node();
      if (node != null
          && performed.succeeded()
          && (OccurrenceFactory.isFencing(action) || action.task() == Task.SHUT_DOWN)) {
        losses.add(new NodeStateChange(performed.endTime(), node, AssessmentReport.OFFLINE_STATE));
      }
    }
    return losses;
  }

  /**
   * Returns the states of nodes as a partition sees them.
   *
   * @param partition the members of the partition
   * @param members the members of all partitions, which judge themselves
   */
  private static List<NodeStateChange> findStates(
      Instant time, List<String> partition, Set<String> members, ClusterAssessment assessment) {
    List<NodeStateChange> states = new ArrayList<>();
    AssessmentReport.nodeStates(assessment)
        .forEach((node, state) -> {
          if (partition.contains(node) || !members.contains(node)) {
            states.add(new NodeStateChange(time, node, state));
          }
        });
    return states;
  }

  private void addOccurrences(StepReport step) {
    int period = periods.size();
    List<Occurrence> found = new ArrayList<>();
    for (AppliedEvent applied : step.appliedEvents()) {
      found.add(OccurrenceFactory.ofEvent(period, millis(applied.time()), applied.event()));
    }
    for (DecisionRound round : step.rounds()) {
      for (PerformedAction performed : round.performedActions()) {
        if (performed.action().kind() != ExecutorKind.PSEUDO) {
          found.add(
              OccurrenceFactory.ofAction(
                      period,
                      millis(performed.startTime()),
                      millis(performed.endTime()),
                      performed,
                      narrator.inPlainWords(round.decision()))
                  .withReason(narrator.findReason(step, round, performed.action())));
        }
      }
    }
    for (WaitPeriod wait : WaitPeriod.allIn(step, previous, start)) {
      found.add(
          new Occurrence(
              period,
              millis(wait.from()),
              millis(wait.to()),
              Timeline.OccurrenceKind.WAIT,
              wait.node(),
              wait.resource(),
              wait.text(),
              wait.reason(),
              false,
              false,
              null));
    }
    found.sort(Comparator.comparingLong(Occurrence::listedAt).thenComparingLong(Occurrence::from));
    occurrences.addAll(found);
  }
}
