package dev.drover.analysis.readiness;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.format.ShellCommand;
import dev.drover.format.report.ReadinessReport;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.model.status.ServiceReadiness;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Turns each change of the readiness into events. */
public final class ReadinessEvents {
  /** Limits the events of one change. */
  private static final int MAX_EVENTS = 10;

  private static final String PREFIX = "readiness: ";

  /** The sentences about the obstacles that were reported last; null before the first result. */
  private @Nullable List<String> reported;

  private Set<String> servicesAtRisk = Set.of();

  /** Makes the next result an event, because an earlier leader may have reported another one. */
  public void reset() {
    reported = null;
    servicesAtRisk = Set.of();
  }

  /** Returns the events for a new result. */
  public List<EventLine> changesTo(ClusterReadiness readiness) {
    if (readiness.services().isEmpty() && readiness.limitation() == null && reported == null) {
      return List.of();
    }
    List<String> earlier = Objects.requireNonNullElse(reported, List.of());
    List<String> sentences = new ArrayList<>();
    ReadinessReport.findRisks(readiness).forEach(risk -> sentences.add(withRemedy(risk)));
    if (readiness.limitation() != null || sentences.isEmpty()) {
      sentences.add(ReadinessReport.summarize(readiness));
    }
    boolean isReady = readiness.verdict() == ClusterReadiness.Verdict.READY;
    List<EventLine> events = new ArrayList<>();
    readiness.services().stream()
        .filter(each ->
            !isReady
                && each.isComplete()
                && !each.isAtRisk()
                && servicesAtRisk.contains(each.service()))
        .limit(MAX_EVENTS)
        .forEach(
            each -> events.add(EventLine.info(PREFIX + each.service() + " is no longer at risk.")));
    sentences.stream()
        .filter(sentence -> !earlier.contains(sentence))
        .limit(MAX_EVENTS)
        .forEach(sentence ->
            events.add(
                isReady
                    ? EventLine.info(PREFIX + sentence)
                    : EventLine.problem(PREFIX + sentence)));
    reported = sentences;
    servicesAtRisk =
        readiness.services().stream()
            .filter(ServiceReadiness::isAtRisk)
            .map(ServiceReadiness::service)
            .collect(Collectors.toSet());
    return events;
  }

  /** Whoever gets the alert has no status in front of them. */
  private static String withRemedy(ReadinessReport.Risk risk) {
    String text = (risk.sentence() + " " + risk.remedy().sentence()).strip();
    String command = ShellCommand.of(risk.remedy());
    return command == null ? text : "%s Command: `%s`".formatted(text, command);
  }
}
