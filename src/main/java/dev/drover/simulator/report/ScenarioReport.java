package dev.drover.simulator.report;

import dev.drover.format.report.AssessmentReport;
import dev.drover.format.report.transition.ChangeReport;
import dev.drover.format.report.transition.ExecutionReport;
import dev.drover.format.report.transition.ExplanationReport;
import dev.drover.model.plan.Action.ExecutedAction;
import dev.drover.simulator.ElapsedTimes;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.StepReport.ExpectationResult;
import dev.drover.simulator.cluster.PerformedAction;
import java.util.List;

/**
 * Writes the result of a scenario as text: the transitions of each step, then the results of its
 * expectations.
 */
public final class ScenarioReport {
  private final StringBuilder text = new StringBuilder();
  private final boolean withExplanations;

  private ScenarioReport(boolean withExplanations) {
    this.withExplanations = withExplanations;
  }

  /**
   * Creates the report.
   *
   * @param name the name of the scenario
   * @param withExplanations whether to add the rules and facts behind each plan
   */
  public static String of(String name, List<StepReport> steps, boolean explained) {
    ScenarioReport report = new ScenarioReport(explained);
    report.writeLine("Scenario " + name);
    for (int i = 0; i < steps.size(); i++) {
      report.writeStep(i + 1, steps.get(i));
    }
    long expectationCount =
        steps.stream().mapToLong(step -> step.expectationResults().size()).sum();
    long heldCount =
        steps.stream()
            .flatMap(step -> step.expectationResults().stream())
            .filter(ExpectationResult::holds)
            .count();
    report.writeLine("");
    long otherProblems =
        steps.stream().mapToLong(step -> step.violations().size() + step.errors().size()).sum();
    report.writeLine(
        "%s of %s expectations passed in %s".formatted(heldCount, expectationCount, name)
            + (otherProblems == 0 ? "" : ", but there are safety violations or errors"));
    return report.text.toString();
  }

  private void writeStep(int number, StepReport step) {
    writeLine("");
    writeLine("Step " + number + ": " + step.step().description());
    writeLine("");
    DecisionRound previous = null;
    int repetitions = 0;
    for (DecisionRound round : step.rounds()) {
      if (previous != null && isSame(previous, round)) {
        repetitions++;
        continue;
      }
      writeRepetitions(repetitions);
      repetitions = 0;
      writeRound(round);
      previous = round;
    }
    writeRepetitions(repetitions);
    for (StepReport.PartitionView view : step.views()) {
      if (step.views().size() > 1) {
        writeLine("As " + String.join(" and ", view.members()) + " sees it:");
      }
      text.append(AssessmentReport.revisedStatus(view.assessment())).append('\n');
    }
    ElapsedTimes.describe(step).forEach(this::writeLine);
    writeExpectationResults(step);
  }

  private void writeRound(DecisionRound round) {
    if (round.performedActions().isEmpty()) {
      return;
    }
    writeLine(round.time() + ", " + String.join(" and ", round.members()) + ":");
    text.append(ChangeReport.of(round.decision())).append('\n');
    if (withExplanations) {
      text.append(ExplanationReport.of(round.decision())).append('\n');
    }
    List<ExecutedAction> executed =
        round.performedActions().stream().map(PerformedAction::executed).toList();
    text.append(ExecutionReport.of(round.decision(), executed)).append('\n');
  }

  private void writeRepetitions(int times) {
    if (times > 0) {
      writeLine("(repeated " + times + (times == 1 ? " time)" : " times)"));
      writeLine("");
    }
  }

  private static boolean isSame(DecisionRound one, DecisionRound other) {
    return !one.performedActions().isEmpty()
        && one.members().equals(other.members())
        && one.performedActions().stream()
            .map(PerformedAction::executed)
            .toList()
            .equals(other.performedActions().stream().map(PerformedAction::executed).toList());
  }

  private void writeExpectationResults(StepReport step) {
    for (ExpectationResult expectationResult : step.expectationResults()) {
      writeLine(
          (expectationResult.holds() ? "  passed: " : "  FAILED: ")
              + expectationResult.expectation().description());
      if (expectationResult.actual() != null) {
        writeLine("          " + expectationResult.actual());
      }
    }
    step.violations().forEach(violation -> writeLine("  SAFETY VIOLATION: " + violation));
    step.errors().forEach(error -> writeLine("  ERROR: " + error));
    step.notes().forEach(note -> writeLine("  note: " + note));
  }

  private void writeLine(String line) {
    text.append(line).append('\n');
  }
}
