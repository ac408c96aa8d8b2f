package dev.drover.simulator.report;

import dev.drover.format.report.JsonObjectWriter;
import dev.drover.simulator.exploration.Cause;
import dev.drover.simulator.exploration.Change;
import dev.drover.simulator.exploration.Comparison;
import dev.drover.simulator.exploration.Difference;
import dev.drover.simulator.exploration.Finding;
import dev.drover.simulator.exploration.Harm;
import java.io.IOException;

/** Writes the result of a comparison as JSON. */
public final class ComparisonJson {
  private static final int FORMAT = 1;

  private final JsonObjectWriter json;

  private ComparisonJson(JsonObjectWriter json) {
    this.json = json;
  }

  /** Creates the JSON document. */
  public static String of(Comparison comparison) {
    return JsonObjectWriter.toJsonWithInlineLists(
        json -> new ComparisonJson(json).write(comparison));
  }

  private void write(Comparison comparison) throws IOException {
    json.writeNumber("format", FORMAT);
    json.writeText("name", comparison.name());
    json.writeText("result", comparison.result().label());
    json.writeList("differences", comparison.differences(), this::writeDifference);
    json.writeTextList("warnings", comparison.warnings());
    json.writeTextList("assumptions", comparison.assumptions());
    ExplorationJson.writeCoverage(json, comparison.coverage());
  }

  private void writeDifference(Difference difference) throws IOException {
    json.writeText("verdict", difference.verdict().label());
    json.writeTextList("faults", difference.faults());
    json.writeList("changes", difference.changes(), this::writeChange);
    json.writeList("causes", difference.causes().all(), this::writeCause);
    json.writeBoolean("causesAreCertain", difference.causes().isCertain());
    writeReplay("before", difference.before());
    writeReplay("after", difference.after());
  }

  private void writeChange(Change change) throws IOException {
    json.writeText("kind", change.kind().label());
    json.writeText("subject", change.subject());
    json.writeText("verdict", change.verdict().label());
    writeState("before", change.before());
    writeState("after", change.after());
    json.writeText("reason", change.reason());
  }

  private void writeState(String name, Change.State state) throws IOException {
    json.startObject(name);
    json.writeText("text", state.text());
    json.writeText("harm", state.harm().level().label());
    if (state.harm().level() == Harm.Level.DOWNTIME) {
      json.writeNumber("downtimeMs", state.harm().amount());
    }
    json.endObject();
  }

  private void writeCause(Cause cause) throws IOException {
    json.writeText("kind", cause.kind().label());
    json.writeText("name", cause.name());
    json.writeText("position", cause.position());
  }

  private void writeReplay(String name, Difference.Replay replay) throws IOException {
    Finding.Saved saved = replay.saved();
    if (saved != null) {
      json.startObject(name);
      json.writeText("scenario", saved.file());
      json.writeText("command", saved.command());
      json.endObject();
    }
  }
}
