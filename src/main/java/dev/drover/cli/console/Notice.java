package dev.drover.cli.console;

import static dev.drover.cli.console.StatusDocument.all;

import dev.drover.cli.console.StatusDocument.Problem;
import dev.drover.cli.console.StatusDocument.Readiness;
import dev.drover.cli.console.StatusDocument.Risk;
import dev.drover.cli.console.StatusDocument.ServiceReadiness;
import dev.drover.cli.console.StatusDocument.Takeover;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.format.report.ProblemReport;
import dev.drover.model.problem.ProblemId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A line below the overview's table of services.
 *
 * @param key stays the same while the sentence changes, so that an opened notice stays open
 * @param subject the resource or node that {@code why} could explain; null if there is none
 * @param command what fixes the problem; null if there is no such command
 */
record Notice(
    String key, Badge label, String sentence, @Nullable String subject, @Nullable String command) {
  private static final Badge FAILOVER = new Badge(Tone.WARNING, "Failover");

  /** Returns the problems, the worst first, and then what endangers a failover. */
  static List<Notice> allOf(StatusDocument document) {
    List<Notice> notices = new ArrayList<>(all(document.problems()).map(Notice::of).toList());
    Readiness readiness = document.readiness();
    if (notices.isEmpty() && (readiness == null || !readiness.state().equals("not-ready"))) {
      notices.add(new Notice("none", new Badge(Tone.OK, "OK"), ProblemReport.NOTHING, null, null));
    }
    if (readiness != null) {
      readiness.risks().stream()
          .filter(risk -> !repeatsRow(risk))
          .map(Notice::of)
          .forEach(notices::add);
      readiness.services().stream().flatMap(Notice::ofFailedTakeover).forEach(notices::add);
    }
    return notices;
  }

  private static Notice of(Problem problem) {
    Badge label =
        problem.severity().equals("error")
            ? new Badge(Tone.ERROR, "Error")
            : new Badge(Tone.WARNING, "Warning");
    return new Notice(
        problem.id() + " " + problem.subject(),
        label,
        problem.sentence(),
        problem.subject(),
        problem.command());
  }

  /** Returns whether a risk only says that services are down. */
  private static boolean repeatsRow(Risk risk) {
    return risk.id().equals(ProblemId.RESOURCE_STOPPED.text())
        && risk.remedy() == null
        && risk.command() == null;
  }

  private static Notice of(Risk risk) {
    String sentence = (risk.sentence() + " " + Objects.toString(risk.remedy(), "")).strip();
    return new Notice(
        "risk " + risk.id() + " " + risk.services(), FAILOVER, sentence, null, risk.command());
  }

  /** Warns if a service has failed on the node that would take it over. */
  private static Stream<Notice> ofFailedTakeover(ServiceReadiness service) {
    Takeover takeover = service.takeover();
    if (takeover == null || !takeover.hasFailed() || service.isAtRisk()) {
      return Stream.empty();
    }
    return Stream.ofNullable(takeover.sentence())
        .map(
            text -> new Notice("takeover " + service.name(), FAILOVER, text, service.name(), null));
  }

  void write(JsonObjectWriter json) throws IOException {
    json.writeText("key", key);
    label.write("label", json);
    json.writeText("sentence", sentence);
    json.writeText("subject", subject);
    json.writeText("command", command);
  }
}
