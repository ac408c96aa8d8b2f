package dev.drover.cli.simulation;

import dev.drover.format.report.JsonObjectWriter;
import dev.drover.model.status.ClusterState;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * A decision that can be made again.
 *
 * @param step the step of a scenario, from 1; 0 for another input
 * @param title that of the step, or the id of a recording, or what the decision is about
 * @param number the position among the decisions of the step, from 1
 * @param count the number of decisions in the step
 * @param partition the nodes that decide, if the cluster is split
 */
record InspectedDecision(
    ClusterState state,
    Instant time,
    int step,
    String title,
    int number,
    int count,
    List<String> partition) {
  InspectedDecision withTitle(String other) {
    return new InspectedDecision(state, time, step, other, number, count, partition);
  }

  String heading() {
    String ofStep = "Step " + step + (title.isEmpty() ? "" : ": " + title);
    return "%s%nDecision %d of %d, at %s%s"
        .formatted(
            step == 0 ? title : ofStep,
            number,
            count,
            time.truncatedTo(ChronoUnit.SECONDS),
            partition.isEmpty() ? "" : ", by " + String.join(", ", partition));
  }

  void writeMembers(JsonObjectWriter json) throws IOException {
    if (step > 0) {
      json.writeNumber("step", step);
    }
    json.writeText("title", title);
    json.writeNumber("number", number);
    json.writeNumber("count", count);
    json.writeText("time", time.toString());
    json.writeTextList("partition", partition);
  }
}
