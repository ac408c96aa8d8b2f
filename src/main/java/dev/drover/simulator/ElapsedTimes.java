package dev.drover.simulator;

import dev.drover.model.ElapsedTime;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.scenario.Expectation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Lists when the actions of a step began and ended, if the step expects something of the time. */
public final class ElapsedTimes {
  private static final int MAX_ACTIONS = 40;

  private ElapsedTimes() {}

  /** Returns the lines of the list; none if no expectation of the step is about the time. */
  public static List<String> describe(StepReport step) {
    boolean isTimed =
        step.expectationResults().stream()
            .map(StepReport.ExpectationResult::expectation)
            .anyMatch(each ->
                each instanceof Expectation.ActionDoneInTime
                    || each instanceof Expectation.ActionNotDoneWithin);
    List<PerformedAction> actions = new PerformedActionLog(step).actions();
    if (!isTimed || actions.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of("Elapsed time in this step:"));
    actions.stream()
        .sorted(Comparator.comparing(PerformedAction::startTime))
        .limit(MAX_ACTIONS)
        .forEach(action ->
            lines.add(
                "  %s to %s  %s"
                    .formatted(
                        ElapsedTime.format(step.startTime(), action.startTime()),
                        ElapsedTime.format(step.startTime(), action.endTime()),
                        PerformedActionLog.describe(action))));
    if (actions.size() > MAX_ACTIONS) {
      lines.add("  and " + (actions.size() - MAX_ACTIONS) + " more");
    }
    lines.add("");
    return lines;
  }
}
