package dev.drover.cli.configuration;

import dev.drover.executor.check.CheckTrial;
import dev.drover.format.PrintableText;
import dev.drover.format.report.JsonObjectWriter;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the results of {@code drover resource check}. */
final class CheckTrialReport {
  /** The version of the JSON output. */
  private static final int FORMAT = 1;

  private CheckTrialReport() {}

  static String toText(String resource, List<CheckTrial> trials) {
    return trials.isEmpty()
        ? resource + " has no health checks\n"
        : PrintableText.of(
            trials.stream().map(CheckTrialReport::toText).collect(Collectors.joining()));
  }

  private static String toText(CheckTrial trial) {
    StringBuilder text = new StringBuilder(trial.subject() + ": " + trial.result().label());
    if (trial.result() != CheckTrial.Result.SKIPPED) {
      text.append(" in ").append(trial.durationMs()).append(" ms");
    }
    text.append(trial.reason().isEmpty() ? "\n" : ": " + trial.reason() + "\n");
    if (!trial.detail().isEmpty()) {
      text.append("  ").append(trial.detail()).append('\n');
    }
    if (trial.value() != null) {
      text.append("  value: ").append(trial.value()).append('\n');
    }
    if (!trial.response().isEmpty()) {
      text.append("  response:\n").append(trial.response().indent(4));
    }
    return text.toString();
  }

  static String toJson(List<CheckTrial> trials) {
    return JsonObjectWriter.toDocument(
        FORMAT, json -> json.writeList("checks", trials, trial -> write(json, trial)));
  }

  private static void write(JsonObjectWriter json, CheckTrial trial) throws IOException {
    json.writeText("resource", trial.resource());
    json.writeText("check", trial.check());
    json.writeText("node", trial.node());
    json.writeText("result", trial.result().label());
    json.writeText("reason", trial.reason());
    json.writeText("detail", trial.detail());
    json.writeText("value", trial.value());
    json.writeText("response", trial.response());
    json.writeNumber("durationMs", trial.durationMs());
  }
}
