package dev.drover.analysis.switchover;

import dev.drover.model.Role;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.PassedChecks;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.Task;
import dev.drover.scheduler.facts.PassedCheckFacts;
import dev.drover.state.SwitchoverRecord;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells how the parts of a switched service are doing on the target. */
final class TargetHealth {
  private static final Duration MIN_WATCH = Duration.ofSeconds(10);

  /** The watch does not wait for a monitor that is rarer. */
  private static final Duration MAX_MONITOR_INTERVAL = Duration.ofMinutes(1);

  /** Lets a monitor run, and its result arrive. */
  private static final Duration MONITOR_MARGIN = Duration.ofSeconds(2);

  private static final int MAX_REASON_LENGTH = 300;

  private final SwitchoverRecord record;
  private final Configuration configuration;
  private final Decision decision;
  private final Optional<NodeState> node;
  private final Map<String, String> attributes;

  TargetHealth(SwitchoverRecord record, ClusterState state, Decision decision) {
    this.record = record;
    this.configuration = state.configuration();
    this.decision = decision;
    node = state.status().findNode(record.target());
    attributes = node.map(NodeState::attributes).orElse(Map.of());
  }

  /** Describes a failure since the record began. */
  Optional<String> findFailure() {
    return record.parts().stream()
        .filter(part -> findFailureOf(part).isPresent())
        .findFirst()
        .map(part ->
            "%s has failed on %s (%s)".formatted(part, record.target(), describeFailure(part)));
  }

  /** Describes how a part has failed since the record began. */
  Optional<String> findFailureOf(String part) {
    return hasFailed(part, any -> true) || isNew(CheckConfig.FAILED_AT + part)
        ? Optional.of(describeFailure(part))
        : Optional.empty();
  }

  /** Whether a part was to run on the target, and the decision does not place it there. */
  boolean lacksPlace(String part) {
    return record.expectedParts().contains(part)
        && configuration.findResource(part).isPresent()
        && instances().noneMatch(each -> each.baseName().equals(part));
  }

  /** Returns the part that has failed last, and needs a cleanup. */
  Optional<String> findPartWithFailCount() {
    return FailCount.read(attributes, InstanceName::primitiveOf).entrySet().stream()
        .filter(each -> record.parts().contains(each.getKey()))
        .max(
            Comparator.comparing(
                each -> Objects.requireNonNullElse(each.getValue().lastFailure(), 0L)))
        .map(Map.Entry::getKey);
  }

  /** Whether a part has failed while it ran, and not in a start or a change of its role. */
  boolean hasCrashed(String part) {
    return hasFailed(part, Task.MONITOR) || isNew(CheckConfig.FAILED_AT + part);
  }

  /** Whether an operation of a part has failed since the record began. */
  boolean hasFailed(String part, Task task) {
    return hasFailed(part, attribute -> attribute.contains("#" + task.text() + "_"));
  }

  private boolean hasFailed(String part, Predicate<String> isCounted) {
    Map<String, String> counted = new HashMap<>(attributes);
    counted.keySet().removeIf(isCounted.negate());
    FailCount count = FailCount.read(counted, InstanceName::primitiveOf).get(part);
    return count != null && Objects.requireNonNullElse(count.lastFailure(), 0L) >= beginSeconds();
  }

  private long beginSeconds() {
    return TimeUnit.MILLISECONDS.toSeconds(record.begunAt());
  }

  /** Compares values and not times, because the target has its own clock. */
  private boolean isNew(String attribute) {
    String value = attributes.get(attribute);
    return value != null && !value.equals(record.checkTimes().get(attribute));
  }

  private String describeFailure(String part) {
    // A history keeps only its last failure, so the demotion that follows one can hide it.
    if (hasFailed(part, Task.DEMOTE) && hasFailed(part, Task.PROMOTE)) {
      return "promote, and then demote";
    }
    String reason =
        operationsOf(part)
            .filter(each -> each.hasFailed() && each.lastChange() >= beginSeconds())
            .min(Comparator.comparingInt(OperationRecord::callId))
            .map(each -> each.operation() + ": " + each.describeError().replaceAll("\\s+", " "))
            .orElse(isNew(CheckConfig.FAILED_AT + part) ? "a health check" : "see `drover events`");
    return reason.length() > MAX_REASON_LENGTH
        ? reason.substring(0, MAX_REASON_LENGTH) + "…"
        : reason;
  }

  /** Whether each part that is to run on the target has its role there. */
  boolean isUp() {
    return record.parts().stream().noneMatch(this::lacksPlace)
        && instances()
            .allMatch(each ->
                each.activeOn().contains(record.target())
                    && !each.failed()
                    && !SwitchedService.isChanging(each)
                    && (each.role() == Role.PROMOTED) == isToBePromoted(each));
  }

  /** Returns a part whose checks have not passed in its present role. */
  Optional<String> findUnchecked() {
    return record.parts().stream().filter(this::isUnchecked).findFirst();
  }

  boolean isUnchecked(String part) {
    return instances()
        .anyMatch(each -> each.baseName().equals(part) && runsChecks(each) && !hasPassed(each));
  }

  private boolean runsChecks(ResourceAssessment instance) {
    return instance.managed()
        && findMonitorInterval(instance).isPresent()
        && configuration.findResource(instance.baseName()).stream()
            .flatMap(
                resource -> CheckConfig.decisiveIn(SettingSet.combine(resource.meta())).stream())
            .anyMatch(check -> check.appliesTo(isToBePromoted(instance)));
  }

  /** Unlike a start, a promotion does not outdate an earlier pass. */
  private boolean hasPassed(ResourceAssessment instance) {
    return node.stream()
        .flatMap(report -> PassedCheckFacts.of(report.id(), report).stream())
        .filter(pass -> InstanceName.primitiveOf(pass.resource()).equals(instance.baseName()))
        .filter(PassedChecks::stillPasses)
        .anyMatch(
            pass -> !isToBePromoted(instance) || isNew(CheckConfig.PASSED_AT + pass.resource()));
  }

  /** Returns how long the parts must stay up. Only a unit's exit is noticed without a monitor. */
  Duration watchTime() {
    Long chosen = record.watchMs();
    if (chosen != null) {
      return Duration.ofMillis(chosen);
    }
    return instances()
        .filter(each -> each.agent() == null || !each.agent().standard().equals("systemd"))
        .flatMap(each -> findMonitorInterval(each).stream())
        .filter(interval -> interval.compareTo(MAX_MONITOR_INTERVAL) <= 0)
        .map(MONITOR_MARGIN::plus)
        .reduce(MIN_WATCH, BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  private Optional<Duration> findMonitorInterval(ResourceAssessment instance) {
    return operationsOf(instance.baseName())
        .filter(each -> each.intervalMs() > 0 && !each.recordsLastFailure())
        .map(each -> Duration.ofMillis(each.intervalMs()))
        .min(Comparator.naturalOrder());
  }

  /** Returns the instances of the parts that the decision runs on the target. */
  private Stream<ResourceAssessment> instances() {
    return decision
        .assessment()
        .primitives()
        .filter(each -> record.parts().contains(each.baseName()))
        .filter(each -> nextRole(each).isActive());
  }

  private boolean isToBePromoted(ResourceAssessment instance) {
    return nextRole(instance) == Role.PROMOTED;
  }

  private Role nextRole(ResourceAssessment instance) {
    ResourcePlacement next = decision.placements().get(instance.id());
    return next != null && record.target().equals(next.node()) ? next.nextRole() : Role.STOPPED;
  }

  private Stream<OperationRecord> operationsOf(String part) {
    return node.stream()
        .flatMap(report -> report.history().stream())
        .filter(history -> history.primitive().equals(part))
        .flatMap(history -> history.operations().stream());
  }
}
