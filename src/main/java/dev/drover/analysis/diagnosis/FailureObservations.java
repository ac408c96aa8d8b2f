package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.format.report.AssessmentReport;
import dev.drover.format.report.ClusterStatusData.FailCountEntry;
import dev.drover.format.report.FailedOperation;
import dev.drover.model.AgentId;
import dev.drover.model.Grouping;
import dev.drover.model.Score;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.ObservedCheckFailure;
import dev.drover.model.fact.ObservedDoubleRun;
import dev.drover.model.fact.ObservedFailure;
import dev.drover.model.fact.ObservedJobFailure;
import dev.drover.model.fact.ObservedOtherSigner;
import dev.drover.model.fact.ObservedOverdueOperation;
import dev.drover.model.plan.Decision;
import dev.drover.model.problem.ProblemText;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.DoubleRuns;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.SignerConflict;
import dev.drover.model.task.Task;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.PlannedOperation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Describes failed operations and checks to the rules that find problems. */
final class FailureObservations {
  private final ClusterObservation observation;
  private final Decision decision;
  private final List<Object> facts = new ArrayList<>();

  FailureObservations(ClusterObservation observation) {
    this.observation = observation;
    this.decision = observation.decision();
  }

  List<Object> toFacts() {
    ClusterState state = observation.state();
    for (SignerConflict conflict : SignerConflict.underPresentNames(state)) {
      if (conflict.kind() == SignerConflict.Kind.EXIT) {
        facts.add(
            new ObservedOtherSigner(
                conflict.resource(),
                conflict.node(),
                AssessmentReport.date(Instant.ofEpochMilli(conflict.time()))));
      }
    }
    decision.executionPolicy().timedWaits().conditions().stream()
        .filter(DoubleRuns::isDoubleRun)
        .map(condition -> new ObservedDoubleRun(InstanceName.primitiveOf(condition.subject())))
        .forEach(facts::add);
    Map<String, Score> failCounts =
        FailCountEntry.of(state.status()).stream()
            .collect(
                Collectors.toMap(
                    each -> InstanceName.primitiveOf(each.resource()),
                    FailCountEntry::count,
                    Score::plus));
    List<FailedOperation> failures = FailedOperation.of(state.status());
    failures.stream().filter(this::isOfJob).forEach(this::addJobFailure);
    failures.stream()
        .filter(failed -> !isOfJob(failed))
        .collect(Grouping.by(FailureObservations::failureKey))
        .values()
        .forEach(same -> addFailure(same, failCounts));
    ServiceHealth.findFailures(observation).forEach(this::addCheckFailure);
    facts.addAll(ServiceHealth.findReports(observation));
    observation.overdueOperations().forEach(this::addOverdue);
    return facts;
  }

  /** The monitor of a timer is degraded after its job has failed. */
  private boolean isOfJob(FailedOperation failed) {
    return failed.result().exitCode() == OcfExitCode.DEGRADED
        && observation
            .state()
            .configuration()
            .findResource(InstanceName.primitiveOf(failed.resource()))
            .map(ResourceConfig::agent)
            .filter(AgentId::isTimer)
            .isPresent();
  }

  private void addJobFailure(FailedOperation failed) {
    Instant at = failed.at();
    String time = at == null ? "" : " at " + AssessmentReport.date(at);
    facts.add(
        new ObservedJobFailure(
            InstanceName.primitiveOf(failed.resource()),
            failed.node(),
            "on %s%s: %s".formatted(failed.node(), time, reason(failed.result()))));
  }

  private void addFailure(List<FailedOperation> sameFailure, Map<String, Score> failCounts) {
    FailedOperation failed = sameFailure.get(0);
    String name = InstanceName.primitiveOf(failed.resource());
    List<String> nodes = sameFailure.stream().map(FailedOperation::node).sorted().toList();
    String time =
        sameFailure.stream()
            .map(FailedOperation::at)
            .filter(Objects::nonNull)
            .max(Comparator.naturalOrder())
            .map(latest -> " at " + AssessmentReport.date(latest))
            .orElse("");
    String text =
        "%s on %s%s: %s"
            .formatted(whatFailed(failed), ProblemText.join(nodes), time, reason(failed.result()));
    // An infinite fail count is a ban, not a number.
    Score count = failCounts.getOrDefault(name, Score.ZERO);
    facts.add(
        new ObservedFailure(
            name,
            nodes,
            failed.operation() == Task.STOP,
            failed.intervalMs() > 0,
            text,
            count.isInfinity() ? 0 : count.value()));
  }

  private void addCheckFailure(String name, SortedMap<String, Instant> failures) {
    if (!failures.isEmpty()) {
      var latest = Collections.max(failures.entrySet(), Map.Entry.comparingByValue());
      facts.add(
          new ObservedCheckFailure(
              name,
              ProblemText.join(List.copyOf(failures.keySet())),
              latest.getKey(),
              AssessmentReport.date(latest.getValue())));
    }
  }

  private void addOverdue(OperationAssignment assignment) {
    PlannedOperation operation = assignment.operation();
    facts.add(
        new ObservedOverdueOperation(
            InstanceName.primitiveOf(operation.entry().resource()),
            operation.node(),
            EventLine.subject(operation),
            Duration.ofMillis(assignment.call().timeoutMs()).toSeconds()));
  }

  /** Returns the same text for failures that are reported together. */
  private static String failureKey(FailedOperation failed) {
    return String.join(
        " ",
        InstanceName.primitiveOf(failed.resource()),
        whatFailed(failed),
        reason(failed.result()));
  }

  private static String whatFailed(FailedOperation failed) {
    return switch (failed.operation().known()) {
      case START -> "did not start";
      case STOP -> "could not be stopped";
      case MONITOR -> failed.intervalMs() == 0 ? "could not be probed" : "failed";
      default -> "failed to " + failed.operation().text().replace('_', ' ');
    };
  }

  /** Returns the words of the agent, or else the meaning of its exit code. */
  private static String reason(OperationResult result) {
    return result.reason().isEmpty()
        ? OcfExitCode.describe(result.exitCode()).toLowerCase(Locale.ROOT)
        : result.reason().replaceFirst("[.\\s]+$", "");
  }
}
