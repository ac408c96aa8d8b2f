package dev.drover.format.report;

import dev.drover.model.status.CheckState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the states of health checks for the status. */
final class CheckStateReport {
  /** The short status lists this many checks. */
  private static final int MAX_LINES = 20;

  private static final Comparator<CheckState> BY_NAME =
      Comparator.comparing(CheckState::resource)
          .thenComparing(CheckState::node)
          .thenComparing(CheckState::check);

  private CheckStateReport() {}

  /** Returns a line for each check, the worst first. */
  static List<String> lines(List<CheckState> states, boolean isComplete) {
    List<String> lines =
        states.stream()
            .sorted(Comparator.comparing(CheckState::verdict).thenComparing(BY_NAME))
            .limit(isComplete ? states.size() : MAX_LINES)
            .map(CheckStateReport::line)
            .collect(Collectors.toCollection(ArrayList::new));
    if (lines.size() < states.size()) {
      lines.add("and %d more; see `drover status --full`".formatted(states.size() - lines.size()));
    }
    return lines;
  }

  private static String line(CheckState state) {
    return "%s on %s: `%s` %s%s%s"
        .formatted(
            state.resource(),
            state.node(),
            state.check(),
            state.verdict().label(),
            state.value() == null ? "" : ", value " + state.value(),
            state.problem() == null ? "" : " (" + state.problem() + ")");
  }

  /** Writes the member {@code checks}, unless there are none. */
  static void writeMember(JsonObjectWriter json, List<CheckState> states) throws IOException {
    if (!states.isEmpty()) {
      json.writeList(
          "checks", states.stream().sorted(BY_NAME).toList(), state -> write(json, state));
    }
  }

  private static void write(JsonObjectWriter json, CheckState state) throws IOException {
    json.writeText("resource", state.resource());
    json.writeText("check", state.check());
    json.writeText("node", state.node());
    json.writeText("state", state.verdict().label());
    json.writeText("value", state.value());
    json.writeText("reason", state.problem());
  }
}
