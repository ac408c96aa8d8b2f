package dev.drover.controller;

import dev.drover.controller.DepartureReasons.PostponedRestart;
import dev.drover.controller.dispatch.WorkingState;
import dev.drover.model.Role;
import dev.drover.model.fact.ConditionHolds;
import dev.drover.model.fact.MoveCause;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterMemory.Location;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FailureTimes;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.RememberedStart;
import dev.drover.model.status.TrackedCondition;
import dev.drover.model.task.Task;
import dev.drover.state.PlannedOperation;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Keeps the cluster's memory up to date. The memory changes together with the rest of the state,
 * and needs no log entries of its own.
 */
final class MemoryRecorder {
  private final WorkingState current;

  /** The node states whose attributes are recorded. */
  private List<NodeState> recordedNodes = List.of();

  /** A new leader lacks these, so that the restarts keep their general reason. */
  private final Map<String, PostponedRestart> postponed = new HashMap<>();

  MemoryRecorder(WorkingState current) {
    this.current = current;
  }

  /**
   * Records the attributes that were set or erased since the last call, and fenced nodes that are
   * back.
   */
  void recordAttributes(Instant now) {
    List<NodeState> nodes = current.state().status().nodes();
    ClusterMemory memory = memory();
    for (int i = 0; nodes != recordedNodes && i < nodes.size(); i++) {
      NodeState node = nodes.get(i);
      memory = memory.withReturnOf(node, now.toEpochMilli());
      boolean isRecorded =
          i < recordedNodes.size()
              && recordedNodes.get(i).attributes().equals(node.attributes())
              && recordedNodes.get(i).wasLost() == node.wasLost();
      if (!isRecorded) {
        memory = memory.withAttributesOf(node, now.toEpochMilli());
      }
    }
    recordedNodes = nodes;
    set(memory);
  }

  /** Records whether the clock is behind the remembered times, or those of results. */
  void adjustToClock(Instant now) {
    LongStream.Builder times = LongStream.builder();
    for (NodeState node : current.state().status().nodes()) {
      node.history()
          .forEach(history -> history.operations().forEach(each -> times.add(each.lastChange())));
      times.add(TimeUnit.MILLISECONDS.toSeconds(node.get(NodeFlag.JOINED_AT, 0L)));
      FailureTimes.read(node.attributes()).forEach(each -> each.seconds().forEach(times::add));
    }
    set(memory().at(now.toEpochMilli(), times.build().map(TimeUnit.SECONDS::toMillis)));
  }

  /**
   * Records that a node is off.
   *
   * @param result how that is known
   */
  void recordFencing(String node, String reason, String result, boolean isConfirmed, Instant now) {
    set(
        memory()
            .withFencing(
                node,
                new ClusterMemory.Fencing(now.toEpochMilli(), reason, result, null, isConfirmed)));
  }

  /** Records that a node is back from a reboot, without a shutdown or fencing before it. */
  void recordReboot(String node, Instant now) {
    set(memory().withReboot(node, now.toEpochMilli()));
  }

  /**
   * Adds the failed operation to the reason for fencing a node that still answers, because fencing
   * erases its history.
   */
  String withFailure(String reason, String node, ClusterAssessment assessment) {
    NodeState report = NodeStateUpdates.findNode(current.state(), node);
    if (report == null || assessment.findNode(node).filter(NodeAssessment::online).isEmpty()) {
      return reason;
    }
    Set<String> failed =
        assessment
            .primitives()
            .filter(each -> each.failures().nodes().contains(node))
            .map(ResourceAssessment::baseName)
            .collect(Collectors.toSet());
    return report.history().stream()
        .filter(history -> failed.contains(history.primitive()))
        .flatMap(history ->
            history.operations().stream()
                .filter(OperationRecord::hasFailed)
                .map(operation -> Map.entry(history.resource(), operation)))
        .max(
            Map.Entry.comparingByValue(
                Comparator.comparing((OperationRecord each) -> each.operation() == Task.STOP)
                    .thenComparingInt(OperationRecord::callId)))
        .map(last ->
            "%s (%s of %s: %s)"
                .formatted(
                    reason,
                    last.getValue().operation(),
                    last.getKey(),
                    last.getValue().describeError()))
        .orElse(reason);
  }

  /** Records the start, move or restart that a successful operation completes, if any. */
  void recordSuccess(PlannedOperation operation, Instant now) {
    Role role =
        switch (operation.entry().task().known()) {
          case START, MIGRATE_FROM -> Role.STARTED;
          case PROMOTE -> Role.PROMOTED;
          default -> Role.UNKNOWN;
        };
    String resource = operation.entry().resource();
    if (role != Role.UNKNOWN) {
      set(DestinationUpdate.afterArrival(memory(), resource, operation.node(), role));
    }
    if (operation.entry().task() == Task.START) {
      set(memory().withStart(new RememberedStart(resource, operation.node(), now.toEpochMilli())));
    }
    Location last = memory().locations().get(resource);
    MoveCause cause = last == null ? null : last.departure();
    boolean isThere = last != null && last.node().equals(operation.node());
    if (last != null
        && last.role() == role
        && (cause != null || (isThere && last.reason() != null))) {
      set(
          memory()
              .withLocation(
                  resource,
                  isThere || cause == null
                      ? last.restartedAt(now.toEpochMilli())
                      : last.movedTo(operation.node(), cause, now.toEpochMilli())));
    }
  }

  /**
   * Records where resources run and why they leave, and forgets removed nodes and resources.
   *
   * @param decision the decision about the current state
   * @return whether rules would see a location that they have not seen in this decision
   */
  boolean recordDecision(ExecutableDecision decision, Instant now) {
    ClusterState state = current.state();
    DepartureReasons reasons = new DepartureReasons(decision.decision(), postponed);
    LocationUpdate update = new LocationUpdate(state, decision, reasons, now.toEpochMilli());
    ClusterAssessment assessment = decision.decision().assessment();
    Set<String> nodes =
        assessment.nodes().stream().map(NodeAssessment::name).collect(Collectors.toSet());
    Set<String> resources =
        assessment
            .allResources()
            .filter(each -> !each.removed())
            .flatMap(each -> Stream.of(each.id(), each.baseName()))
            .collect(Collectors.toSet());
    set(
        update
            .apply()
            .retain(nodes, resources::contains)
            .retainDefaultMonitors(resources::contains)
            .retainStarts(
                start -> nodes.contains(start.node()) && resources.contains(start.resource())));
    return update.hasNewLocation();
  }

  /** Records where the transition that is about to run starts and promotes resources. */
  void recordDestinations(ExecutableDecision decision) {
    set(DestinationUpdate.afterDecision(memory(), decision.decision()));
  }

  /** Records which of the rules' own conditions are true, and returns whether that has changed. */
  boolean recordConditions(ExecutableDecision decision, Instant now) {
    ClusterMemory before = memory();
    Set<ConditionHolds> holding = decision.decision().executionPolicy().timedWaits().conditions();
    set(
        before.withConditions(
            TrackedCondition.update(before.trackedConditions(), holding, now.toEpochMilli())));
    return memory() != before;
  }

  /** Records why resources were restarted during a recovery. No action may be waiting. */
  void explainRestarts() {
    for (String name : List.copyOf(postponed.keySet())) {
      Location location = memory().locations().get(name);
      if (location == null) {
        postponed.remove(name);
      } else if (location.reason() == null) {
        Optional.ofNullable(postponed.remove(name))
            .flatMap(restart -> restart.explain(name, location))
            .ifPresent(explained -> set(memory().withLocation(name, explained)));
      }
    }
  }

  private ClusterMemory memory() {
    return current.state().status().memory();
  }

  private void set(ClusterMemory memory) {
    current.set(current.state().withMemory(memory));
  }
}
