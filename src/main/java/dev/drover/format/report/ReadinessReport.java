package dev.drover.format.report;

import dev.drover.format.ShellCommand;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.model.status.ClusterReadiness.Limitation;
import dev.drover.model.status.ClusterReadiness.Verdict;
import dev.drover.model.status.FaultPrediction;
import dev.drover.model.status.FaultPrediction.Trigger;
import dev.drover.model.status.ServiceReadiness;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Writes whether the services can fail over, and otherwise the causes and remedies. */
public final class ReadinessReport {
  private static final int MAX_RISKS = 5;
  private static final int MAX_NAMES = 5;

  /** One obstacle, with all services that it concerns. */
  public record Risk(String id, List<String> services, String sentence, Remedy remedy) {}

  private record Cause(String node, Set<Trigger> triggers, String id, String text, Remedy remedy) {}

  private ReadinessReport() {}

  /**
   * Returns the first lines of the status. "Nothing is wrong" is left out if a service is at risk.
   */
  public static String withProblems(
      List<ClusterProblem> problems, @Nullable ClusterReadiness readiness) {
    if (readiness == null) {
      return ProblemReport.of(problems);
    }
    boolean replacesProblems = problems.isEmpty() && readiness.verdict() == Verdict.NOT_READY;
    return (replacesProblems ? "" : ProblemReport.of(problems))
        + of(readiness, risk -> !isReportedAsSingleCopy(risk, problems));
  }

  private static boolean isReportedAsSingleCopy(Risk risk, List<ClusterProblem> problems) {
    return risk.id.equals(ProblemId.SINGLE_COPY.text())
        && problems.stream()
            .anyMatch(each -> each.id().equals(risk.id) && risk.services.contains(each.subject()));
  }

  /** Returns one line, followed by a paragraph for each obstacle. */
  public static String of(ClusterReadiness readiness) {
    return of(readiness, risk -> true);
  }

  private static String of(ClusterReadiness readiness, Predicate<Risk> isShown) {
    StringBuilder text = new StringBuilder(summarize(readiness)).append('\n');
    List<Risk> risks = findRisks(readiness).stream().filter(isShown).toList();
    risks.stream()
        .limit(MAX_RISKS)
        .forEach(risk ->
            text.append(
                ProblemReport.paragraph(
                    (risk.sentence + " " + risk.remedy.sentence()).strip(),
                    ShellCommand.of(risk.remedy))));
    if (risks.size() > MAX_RISKS) {
      text.append(
          ProblemReport.paragraph(
              "%d more are not shown.".formatted(risks.size() - MAX_RISKS),
              "drover status --full"));
    }
    return text + ExaminationReport.describeAssumptions(readiness.examinations());
  }

  /** Returns the answer in one line. */
  public static String summarize(ClusterReadiness readiness) {
    Limitation limitation = readiness.limitation();
    List<String> atRisk =
        readiness.services().stream()
            .filter(ServiceReadiness::isAtRisk)
            .map(ServiceReadiness::service)
            .toList();
    if (!atRisk.isEmpty()) {
      return join(atRisk)
          + " cannot fail over."
          + (limitation == null
              ? ""
              : " This answer may be outdated or incomplete: %s.".formatted(describe(limitation)));
    }
    if (!readiness.missingVotes().isEmpty()) {
      return "The cluster is not ready for a failover.";
    }
    if (limitation != null) {
      return "Readiness for a failover is unknown: %s.".formatted(describe(limitation));
    }
    List<String> exempt =
        readiness.services().stream()
            .filter(each -> !each.needsFailover())
            .map(ServiceReadiness::service)
            .toList();
    if (exempt.size() == readiness.services().size()) {
      return "No service is configured to fail over.";
    }
    return exempt.isEmpty()
        ? "Every service can fail over."
        : "Every service can fail over, except %s, for which no other node is intended."
            .formatted(join(exempt));
  }

  private static String describe(Limitation limitation) {
    return switch (limitation) {
      case NO_LEADER -> "there is no leader";
      case OUTDATED -> "the cluster has just changed";
      case INCOMPLETE -> "not all faults could be simulated";
      case FAILED -> "the simulation has failed, see the leader's log";
    };
  }

  /** Returns the obstacles of the services that are at risk, or else the missing votes. */
  public static List<Risk> findRisks(ClusterReadiness readiness) {
    Map<Cause, List<String>> servicesByCause = new LinkedHashMap<>();
    List<String> down = new ArrayList<>();
    for (ServiceReadiness service : readiness.services()) {
      if (!service.isRunning()) {
        down.add(service.service());
      } else if (service.needsFailover()) {
        causesOf(service)
            .forEach(cause ->
                servicesByCause
                    .computeIfAbsent(cause, first -> new ArrayList<>())
                    .add(service.service()));
      }
    }
    List<Risk> risks = new ArrayList<>();
    servicesByCause.forEach((cause, services) -> risks.add(toRisk(cause, services)));
    if (!down.isEmpty()) {
      risks.add(
          new Risk(
              ProblemId.RESOURCE_STOPPED.text(),
              down,
              join(down) + (down.size() == 1 ? " is" : " are") + " not known to run.",
              Remedy.NONE));
    }
    if (risks.isEmpty() && !readiness.missingVotes().isEmpty()) {
      risks.add(riskOfMissingVotes(readiness));
    }
    return risks;
  }

  private static Risk riskOfMissingVotes(ClusterReadiness readiness) {
    return new Risk(
        ProblemId.VOTE_MISSING.text(),
        readiness.services().stream().map(ServiceReadiness::service).toList(),
        "Not every member can vote: %s.".formatted(String.join(", and ", readiness.missingVotes())),
        RemedyKind.RESTORE_VOTES.of());
  }

  private static List<Cause> causesOf(ServiceReadiness service) {
    Map<List<Object>, Cause> causes = new LinkedHashMap<>();
    for (FaultPrediction prediction : service.predictions()) {
      ClusterProblem obstacle = prediction.obstacle();
      if (obstacle != null) {
        causes
            .computeIfAbsent(
                List.of(prediction.node(), obstacle),
                key ->
                    new Cause(
                        prediction.node(),
                        EnumSet.noneOf(Trigger.class),
                        obstacle.id(),
                        obstacle.cause(),
                        obstacle.remedy()))
            .triggers
            .add(prediction.trigger());
      }
    }
    return List.copyOf(causes.values());
  }

  private static Risk toRisk(Cause cause, List<String> services) {
    String sentence =
        "%s would stay down %s: %s."
            .formatted(join(services), describe(cause.triggers, cause.node), cause.text);
    return new Risk(cause.id, services, sentence, cause.remedy);
  }

  private static String describe(Set<Trigger> triggers, String node) {
    List<String> conditions = new ArrayList<>();
    if (triggers.contains(Trigger.SERVICE_FAILURE)) {
      conditions.add("after a failure on " + node);
    }
    List<String> losses = new ArrayList<>();
    if (triggers.contains(Trigger.POWER_LOSS)) {
      losses.add("power");
    }
    if (triggers.contains(Trigger.NETWORK_LOSS)) {
      losses.add("its network");
    }
    if (!losses.isEmpty()) {
      conditions.add("if %s loses %s".formatted(node, String.join(" or ", losses)));
    }
    return String.join(", or ", conditions);
  }

  /** Returns a line for each service and fault. */
  static List<String> listPredictions(ClusterReadiness readiness) {
    return readiness.services().stream()
        .flatMap(service ->
            service.predictions().stream()
                .map(each ->
                    "%s, %s: %s"
                        .formatted(
                            service.service(),
                            describe(Set.of(each.trigger()), each.node()),
                            describeResult(each))))
        .toList();
  }

  /** Describes where a service would run and when, or why it would stay down. */
  static String describeResult(FaultPrediction prediction) {
    ClusterProblem obstacle = prediction.obstacle();
    if (obstacle != null) {
      return "stays down (%s)".formatted(obstacle.cause());
    }
    String nodes = join(prediction.nodes());
    return prediction.downtime().isZero()
        ? "keeps running on " + nodes
        : "runs on %s after about %d s".formatted(nodes, secondsOf(prediction));
  }

  /** Returns the downtime in whole seconds, rounded up. */
  public static long secondsOf(FaultPrediction prediction) {
    return prediction.downtime().plusMillis(999).toSeconds();
  }

  /** Lists names as in a sentence. Of many names it shows the first. */
  public static String join(List<String> names) {
    if (names.size() > MAX_NAMES) {
      return "%s and %d more"
          .formatted(
              String.join(", ", names.subList(0, MAX_NAMES - 1)), names.size() - MAX_NAMES + 1);
    }
    int last = names.size() - 1;
    return last < 1
        ? String.join("", names)
        : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
  }
}
