package dev.drover.simulator.report;

import dev.drover.format.report.DecisionJson;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.StepReport.ExpectationResult;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.scenario.Scenario;
import java.io.IOException;
import java.util.List;

/**
 * Writes the result of a scenario as JSON. Each decision has the same members as in the report of a
 * single decision.
 */
public final class ScenarioJson {
  private final JsonObjectWriter json;

  private ScenarioJson(JsonObjectWriter json) {
    this.json = json;
  }

  /** Creates the JSON document. */
  public static String of(Scenario scenario, List<StepReport> steps) {
    return JsonObjectWriter.toDocument(
        DecisionJson.FORMAT,
        json -> {
          json.writeText("scenario", scenario.name());
          json.writeBoolean("holds", steps.stream().allMatch(StepReport::holds));
          json.writeList("steps", steps, new ScenarioJson(json)::writeStep);
        });
  }

  private void writeStep(StepReport step) throws IOException {
    json.writeText("step", step.step().description());
    json.writeText("began", step.startTime().toString());
    json.writeText("ended", step.endTime().toString());
    json.writeList("decisions", step.rounds(), this::writeRound);
    json.writeList("expectations", step.expectationResults(), this::writeExpectation);
    json.writeTextList("brokenPromises", step.violations());
    json.writeTextList("troubles", step.errors());
    json.writeTextList("notes", step.notes());
  }

  private void writeRound(DecisionRound round) throws IOException {
    json.writeText("at", round.time().toString());
    json.writeTextList("side", round.members());
    json.startObject("decision");
    DecisionJson.writeMembers(
        json,
        round.decision(),
        round.performedActions().stream().map(PerformedAction::executed).toList());
    json.endObject();
  }

  private void writeExpectation(ExpectationResult result) throws IOException {
    json.writeText("expectation", result.expectation().description());
    json.writeBoolean("holds", result.holds());
    json.writeText("instead", result.actual());
  }
}
