package dev.drover.simulator.report;

import dev.drover.format.report.JsonObjectWriter;
import dev.drover.simulator.Violation;
import dev.drover.simulator.exploration.Effect;
import dev.drover.simulator.exploration.Exploration;
import dev.drover.simulator.exploration.Fault;
import dev.drover.simulator.exploration.FaultTable.Row;
import dev.drover.simulator.exploration.Finding;
import dev.drover.simulator.exploration.OutageSummary;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;

/** Writes the result of an exploration as JSON. */
public final class ExplorationJson {
  private static final int FORMAT = 1;

  private final JsonObjectWriter json;

  private ExplorationJson(JsonObjectWriter json) {
    this.json = json;
  }

  /** Creates the JSON document. */
  public static String of(Exploration exploration) {
    return JsonObjectWriter.toJsonWithInlineLists(
        json -> new ExplorationJson(json).write(exploration));
  }

  private void write(Exploration exploration) throws IOException {
    json.writeNumber("format", FORMAT);
    json.writeText("name", exploration.name());
    json.writeText("result", exploration.result().label());
    json.writeTextList("services", exploration.table().services());
    json.writeList("table", exploration.table().rows(), this::writeRow);
    writeOutages(exploration.outages());
    json.writeList("violations", exploration.findings(), this::writeFinding);
    json.writeTextList("warnings", exploration.warnings());
    json.writeTextList("assumptions", exploration.assumptions());
    writeCoverage(json, exploration.coverage());
  }

  static void writeCoverage(JsonObjectWriter json, Exploration.Coverage coverage)
      throws IOException {
    json.startObject("coverage");
    json.writeBoolean("complete", coverage.isComplete());
    json.writeBoolean("limitReached", coverage.hasReachedLimit());
    json.writeNumber("maxFaults", coverage.maxFaults());
    json.writeNumber("completedFaults", coverage.completedFaults());
    json.writeNumber("sequences", coverage.sequences());
    json.writeNumber("knownStates", coverage.knownStates());
    json.writeTextList("notCovered", coverage.gaps());
    json.endObject();
  }

  private void writeOutages(OutageSummary summary) throws IOException {
    Duration limit = summary.limit();
    if (limit != null) {
      json.writeNumber("maxDowntimeMs", limit.toMillis());
    }
    json.writeList(
        "outages",
        Stream.concat(summary.lasting().stream(), summary.longest().stream()).toList(),
        group -> writeOutage(group, summary.exceedsLimit(group)));
  }

  private void writeOutage(OutageSummary.Group group, boolean isTooLong) throws IOException {
    json.writeTextList("services", group.services());
    json.writeTextList("faults", group.faults());
    Duration downtime = group.outage().downtime();
    json.writeBoolean("staysDown", downtime == null);
    if (downtime != null) {
      json.writeNumber("downtimeMs", downtime.toMillis());
    }
    json.writeBoolean("unavoidable", !group.outage().isCounted());
    json.writeBoolean("exceedsLimit", isTooLong);
    json.writeText("cause", group.outage().cause());
    json.writeText("remedy", group.outage().remedy());
  }

  private void writeRow(Row row) throws IOException {
    json.writeText("title", row.title());
    json.writeTextList("faults", row.faults());
    json.writeTextList("fenced", row.fenced());
    json.writeTextList("harmed", row.harmed());
    json.writeList("effects", row.effects(), this::writeEffect);
  }

  private void writeEffect(Effect effect) throws IOException {
    json.writeText("service", effect.service());
    json.writeText("effect", effect.kind().label());
    json.writeTextList("nodes", effect.nodes());
    if (effect.kind() == Effect.Kind.MOVES
        || effect.kind() == Effect.Kind.RESTARTS
        || !effect.downtime().isZero()) {
      json.writeNumber("downtimeMs", effect.downtime().toMillis());
    }
    json.writeText("reason", effect.reason());
    json.writeText("risk", effect.risk());
  }

  private void writeFinding(Finding finding) throws IOException {
    json.writeTextList(
        "faults", finding.faults().faults().stream().map(Fault::description).toList());
    json.writeNumber("steps", finding.stepCount());
    json.writeList("problems", finding.violations(), this::writeViolation);
    json.writeText("scenario", finding.saved() == null ? null : finding.saved().file());
  }

  private void writeViolation(Violation violation) throws IOException {
    json.writeText("kind", violation.kind().label());
    json.writeTextList("resources", violation.resources());
    json.writeText("text", violation.text());
    json.writeText("risk", violation.kind().risk());
  }
}
