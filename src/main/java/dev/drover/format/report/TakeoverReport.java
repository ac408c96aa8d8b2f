package dev.drover.format.report;

import dev.drover.format.ShellCommand;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.model.status.ServiceReadiness;
import dev.drover.model.status.TakeoverRecord;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Writes when the services last ran on the nodes that would take them over. */
final class TakeoverReport {
  private static final int MAX_PARAGRAPHS = 3;

  /** Services that have moved within this unit of time share a sentence. */
  private static final ChronoUnit SAME_TIME = ChronoUnit.HOURS;

  /** The problems that show that this is no time to try a switchover. */
  private static final Set<String> OBSTACLES =
      Set.of(
          ProblemId.SINGLE_COPY.text(),
          ProblemId.RESOURCE_NOT_PROMOTED.text(),
          ProblemId.SWITCHOVER_OBSTACLE.text(),
          ProblemId.RESOURCE_NOT_SERVING.text(),
          ProblemId.RESOURCE_PROGRESS.text());

  private TakeoverReport() {}

  /** Returns a paragraph for each node and time, beginning with the nodes that are untried. */
  static String of(ClusterReadiness readiness, List<ClusterProblem> problems) {
    Map<TakeoverRecord, List<ServiceReadiness>> groups = new LinkedHashMap<>();
    readiness.services().stream()
        .filter(service -> service.takeover() != null && !service.isAtRisk())
        .sorted(Comparator.comparing(service -> recordOf(service).lastRun() != null))
        .forEach(service ->
            groups.computeIfAbsent(keyOf(service), first -> new ArrayList<>()).add(service));
    // An operator must first repair the cluster, and an outdated forecast may miss a fault.
    boolean mayAdvise =
        readiness.verdict() != ClusterReadiness.Verdict.NOT_READY
            && readiness.limitation() != ClusterReadiness.Limitation.OUTDATED
            && problems.stream().map(ClusterProblem::id).noneMatch(OBSTACLES::contains);
    StringBuilder text = new StringBuilder();
    groups.values().stream()
        .limit(MAX_PARAGRAPHS)
        .forEach(group -> text.append(describe(group, mayAdvise)));
    if (groups.size() > MAX_PARAGRAPHS) {
      text.append(
          ProblemReport.paragraph(
              "The last runs of further services are not shown.", "drover status --full"));
    }
    return text.toString();
  }

  /** Returns a line for each service. */
  static List<String> listAll(ClusterReadiness readiness) {
    return readiness.services().stream()
        .filter(service -> service.takeover() != null)
        .map(service -> state(List.of(service.service()), recordOf(service)))
        .toList();
  }

  private static TakeoverRecord recordOf(ServiceReadiness service) {
    return Objects.requireNonNull(service.takeover());
  }

  private static TakeoverRecord keyOf(ServiceReadiness service) {
    TakeoverRecord record = recordOf(service);
    Instant time = record.lastRun();
    return new TakeoverRecord(
        record.node(),
        time == null ? null : time.truncatedTo(SAME_TIME),
        record.hasFailed(),
        record.hasMoved(),
        record.isPromotion());
  }

  private static String describe(List<ServiceReadiness> group, boolean mayAdvise) {
    List<String> names = group.stream().map(ServiceReadiness::service).toList();
    TakeoverRecord record = recordOf(group.get(0));
    String sentence = state(names, record) + ".";
    if (!mayAdvise || (record.lastRun() != null && !record.hasFailed())) {
      return ProblemReport.paragraph(sentence, null);
    }
    Remedy remedy = RemedyKind.TRY_SWITCHOVER.of(names.get(0), record.node());
    return ProblemReport.paragraph(sentence + " " + remedy.sentence(), ShellCommand.of(remedy));
  }

  /** Returns when some services last ran on a node, as a sentence without a full stop. */
  static String state(List<String> services, TakeoverRecord record) {
    return "%s would take over %s, which %s"
        .formatted(
            record.node(),
            ReadinessReport.join(services),
            describePast(record, services.size() == 1));
  }

  /** The memory has the time at which a move was complete, and not that of the stop before it. */
  private static String describePast(TakeoverRecord record, boolean isSingle) {
    Instant time = record.lastRun();
    if (time == null) {
      return (isSingle ? "has" : "have")
          + (record.isPromotion() ? " never been promoted there" : " never run there");
    }
    String promoted = isSingle ? "was promoted" : "were promoted";
    String role = record.isPromotion() ? promoted : "ran";
    return (record.hasMoved() ? role + " there before a move at " : "last started there at ")
        + AssessmentReport.date(time)
        + (record.hasFailed() ? ", and left after a failure" : "");
  }
}
