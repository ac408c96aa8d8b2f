package dev.drover.simulator.report;

import dev.drover.controller.transition.Transition;
import dev.drover.format.report.AssessmentReport;
import dev.drover.format.report.transition.ChangeReport;
import dev.drover.format.report.transition.ExecutionReport;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.simulator.preview.SimulatedDecision;

/** Writes a simulated decision and its result as text. */
public final class SimulatedDecisionReport {
  /** Describes a plan that cannot end. */
  public static final String DEADLOCK =
      "The transition is deadlocked: some of its actions can never start";

  private SimulatedDecisionReport() {}

  /**
   * Creates the report.
   *
   * @param clockLine a line that names the time of the decision, with its line break; empty for the
   *     current time
   */
  public static String of(SimulatedDecision simulatedDecision, String clockLine) {
    StringBuilder text =
        new StringBuilder(clockLine)
            .append(AssessmentReport.currentStatus(simulatedDecision.assessmentBefore()))
            .append('\n');
    if (!simulatedDecision.modifications().isEmpty()) {
      text.append("Performing Requested Modifications:\n");
      simulatedDecision
          .modifications()
          .forEach(line -> text.append("  * ").append(line).append('\n'));
      text.append(clockLine).append('\n');
    }
    text.append(ChangeReport.of(simulatedDecision.decision()));
    ClusterAssessment assessmentAfter = simulatedDecision.assessmentAfter();
    if (simulatedDecision.preview() != null && assessmentAfter != null) {
      text.append('\n')
          .append(
              ExecutionReport.of(
                  simulatedDecision.decision(), simulatedDecision.preview().executed()));
      if (simulatedDecision.preview().transitionState() == Transition.State.DEADLOCKED) {
        text.append(DEADLOCK).append('\n');
      }
      text.append(clockLine).append('\n').append(AssessmentReport.revisedStatus(assessmentAfter));
    }
    return text.toString();
  }
}
