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
import java.util.ArrayList;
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
    return report.text + "\n" + summarize(name, steps) + "\n";
  }

  /** Returns the line that says how many expectations have passed. */
  public static String summarize(String name, List<StepReport> steps) {
    List<ExpectationResult> results =
        steps.stream().flatMap(step -> step.expectationResults().stream()).toList();
    long passed = results.stream().filter(ExpectationResult::holds).count();
    long otherProblems =
        steps.stream().mapToLong(step -> step.violations().size() + step.errors().size()).sum();
    return "%s of %s expectations passed in %s".formatted(passed, results.size(), name)
        + (otherProblems == 0 ? "" : ", but there are safety violations or errors");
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
    describeResults(step, true).forEach(this::writeLine);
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
      writeLine(describeRepetitions(times) + "\n");
    }
  }

  /** Returns the line that stands for repetitions of the lines before it. */
  public static String describeRepetitions(int times) {
    return "(repeated " + times + (times == 1 ? " time)" : " times)");
  }

  private static boolean isSame(DecisionRound one, DecisionRound other) {
    return !one.performedActions().isEmpty()
        && one.members().equals(other.members())
        && one.performedActions().stream()
            .map(PerformedAction::executed)
            .toList()
            .equals(other.performedActions().stream().map(PerformedAction::executed).toList());
  }

  /** Returns the lines about the expectations, violations, errors and notes of a step. */
  public static List<String> describeResults(StepReport step, boolean withPassed) {
    List<String> lines = new ArrayList<>();
    for (ExpectationResult result : step.expectationResults()) {
      if (!result.holds()) {
        lines.add("  FAILED: " + result.expectation().description());
        lines.add("          " + result.actual());
      } else if (withPassed) {
        lines.add("  passed: " + result.expectation().description());
      }
    }
    step.violations().forEach(violation -> lines.add("  SAFETY VIOLATION: " + violation));
    step.errors().forEach(error -> lines.add("  ERROR: " + error));
    step.notes().forEach(note -> lines.add("  note: " + note));
    return lines;
  }

  private void writeLine(String line) {
    text.append(line).append('\n');
  }
}
