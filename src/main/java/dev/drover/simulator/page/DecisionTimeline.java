package dev.drover.simulator.page;

import dev.drover.controller.transition.RecordedResourceNames;
import dev.drover.controller.transition.Transition;
import dev.drover.model.plan.Action.ExecutedAction;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.Decision;
import dev.drover.simulator.page.Timeline.Occurrence;
import dev.drover.simulator.page.Timeline.Period;
import dev.drover.simulator.page.Timeline.View;
import dev.drover.simulator.preview.SimulatedDecision;
import dev.drover.simulator.preview.TransitionPreview;
import dev.drover.simulator.report.SimulatedDecisionReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Creates the timeline of one decision: the states before and after its actions. */
final class DecisionTimeline {
  private final TimelineRecorder recorder = new TimelineRecorder();

  private DecisionTimeline() {}

  /** Creates the timeline of a decision with its outcome. */
  static Timeline of(String title, SimulatedDecision simulated) {
    TransitionPreview.Result preview = Objects.requireNonNull(simulated.preview());
    Decision after = Objects.requireNonNull(simulated.decisionAfter());
    after =
        after.withExplanation(
            after.explanation().inPlainWords(null, List.of(simulated.decision())));
    DecisionTimeline timeline = new DecisionTimeline();
    Decision before =
        simulated
            .decision()
            .withExplanation(simulated.decision().explanation().inPlainWords(null, List.of()));
    timeline.addState(before.assessment());
    timeline.addState(after.assessment());
    List<Occurrence> occurrences = new ArrayList<>();
    RecordedResourceNames names = new RecordedResourceNames(before.assessment());
    for (ExecutedAction each : preview.executed()) {
      if (each.action().kind() != ExecutorKind.PSEUDO) {
        occurrences.add(
            OccurrenceFactory.ofAction(
                0,
                0,
                0,
                each.action(),
                each.action().resource() == null ? null : names.agentName(each.action().resource()),
                each.failed() ? OccurrenceFactory.describeFailure(each) : null,
                before));
      }
    }
    List<String> problems = new ArrayList<>(before.assessment().warnings());
    if (preview.transitionState() == Transition.State.DEADLOCKED) {
      problems.add(SimulatedDecisionReport.DEADLOCK);
    }
    return new Timeline(
        title,
        "",
        null,
        false,
        List.of(
            period("Before", before, problems, simulated.modifications()),
            period("After", after, List.of(), List.of())),
        timeline.recorder.finish(),
        occurrences,
        null,
        null);
  }

  private static Period period(
      String title, Decision decision, List<String> problems, List<String> notes) {
    return new Period(
        title, 0, 0, List.of(new View(List.of(), decision)), List.of(), problems, notes);
  }

  private void addState(ClusterAssessment assessment) {
    recorder.startPeriod(0);
    recorder.addResources(assessment);
    Placement.of(assessment).recordIn(recorder);
  }
}
