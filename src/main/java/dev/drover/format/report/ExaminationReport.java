package dev.drover.format.report;

import dev.drover.model.status.ExaminationState;
import dev.drover.model.status.ExaminationState.Verdict;
import dev.drover.model.status.ExaminationSubject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes what the nodes have examined and when, and what is only assumed. */
final class ExaminationReport {
  private static final int MAX_LINES = 200;

  private ExaminationReport() {}

  /** Returns a line for each examination, the failed ones first. */
  static List<String> listAll(List<ExaminationState> states) {
    List<String> lines = new ArrayList<>();
    states.stream()
        .sorted(Comparator.comparing(ExaminationState::verdict))
        .limit(MAX_LINES)
        .forEach(state -> lines.add(describe(state)));
    if (states.size() > MAX_LINES) {
      lines.add("%d more are listed only in the JSON output".formatted(states.size() - MAX_LINES));
    }
    if (!lines.isEmpty()) {
      lines.add(
          "Everything else that a start, promotion, stop or fencing needs is assumed to work");
    }
    return lines;
  }

  private static String describe(ExaminationState state) {
    ExaminationSubject subject = state.subject();
    Instant time = state.time();
    String when = time == null ? "" : " at " + AssessmentReport.date(time);
    String verdict =
        switch (state.verdict()) {
          case FAILED -> "failed" + when;
          case UNJUDGED ->
              "failed%s, but assumed to work, because no rule judges it".formatted(when);
          case PENDING -> "about to be examined";
          case ASSUMED -> time == null ? "assumed" : "assumed, last tried" + when;
          case PASSED -> "passed" + when;
        };
    return "%s%s: %s%s"
        .formatted(
            state.node(),
            subject == null ? "" : ", " + subject.describe(),
            verdict,
            state.detail().isEmpty() ? "" : " (" + state.detail() + ")");
  }

  /** Returns a paragraph for each assumption that an operator would not expect. */
  static String describeAssumptions(List<ExaminationState> states) {
    Map<String, List<String>> nodesByReason = new TreeMap<>();
    states.stream()
        .filter(state -> state.subject() == null && state.verdict() == Verdict.ASSUMED)
        .forEach(state ->
            nodesByReason
                .computeIfAbsent(state.detail(), first -> new ArrayList<>())
                .add(state.node()));
    StringBuilder text = new StringBuilder();
    nodesByReason.forEach((reason, nodes) ->
        text.append(
            ProblemReport.paragraph(
                "The readiness of %s is assumed, not examined: %s."
                    .formatted(ReadinessReport.join(nodes), reason),
                null)));
    List<String> unjudged =
        states.stream()
            .filter(state -> state.verdict() == Verdict.UNJUDGED)
            .map(ExaminationState::node)
            .distinct()
            .toList();
    if (!unjudged.isEmpty()) {
      text.append(
          ProblemReport.paragraph(
              "The readiness of %s is only assumed: examinations have failed there, but the cluster's rules do not judge them. Look at them, and upgrade the rules."
                  .formatted(ReadinessReport.join(unjudged)),
              "drover status --full"));
    }
    return text.toString();
  }
}
