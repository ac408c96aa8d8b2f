package dev.drover.daemon.execution;

import dev.drover.daemon.core.NodeContext;
import dev.drover.executor.StartRecord;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.status.Claim;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.OperationAssignment;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records the agent and parameters with which each service on this node was started, until it is
 * stopped. Thread-safe.
 */
public final class StartRecords {
  private static final Set<TaskName> STARTING = Set.of(Task.START, Task.MIGRATE_FROM);
  private static final Set<TaskName> RELOADING = Set.of(Task.RELOAD, Task.RELOAD_AGENT);

  private final StartRecordStore store;
  private final Map<String, StartRecord> records = new LinkedHashMap<>();
  private long lastPosition;

  /**
   * Resources whose record may be wrong, because their agent could not stop them or could not
   * determine their state.
   */
  private final Set<String> doubtful = new HashSet<>();

  /** Resources that an earlier daemon was stopping when it ended, until the leader is told. */
  private final Set<String> interruptedStops = new HashSet<>();

  /** Resources whose record was removed without a stop. */
  private final Set<String> vanished = new HashSet<>();

  /** Reads the records that a store has kept. */
  StartRecords(StartRecordStore store) {
    this.store = store;
    store.read().stream()
        .sorted(Comparator.comparingLong(StartRecords::position))
        .forEach(record -> records.put(record.resource(), record));
    lastPosition = records.values().stream().mapToLong(StartRecords::position).max().orElse(0);
    records.values().stream()
        .filter(record -> record.stopBegun() != null)
        .forEach(record -> interruptedStops.add(record.resource()));
  }

  /** Reads the records in a node's data directory. */
  public static StartRecords of(NodeContext context) {
    return new StartRecords(
        new StartRecordFiles(
            context.site().dataFolder(), context.machine().kernelBootId(), context.logger()));
  }

  /** Returns the record of a resource; null if it was not started, or was stopped since. */
  synchronized @Nullable StartRecord find(String resource) {
    return records.get(resource);
  }

  /** Returns whether a resource has no record, and was not found dead since its last stop. */
  synchronized boolean isCleanlyStopped(String resource) {
    return !records.containsKey(resource) && !vanished.contains(resource);
  }

  /** Returns the resources that were started, and not stopped since. */
  synchronized Set<String> resources() {
    return Set.copyOf(records.keySet());
  }

  /** Returns those among them whose stop has not begun. */
  synchronized Set<String> resourcesWithoutStop() {
    return records.values().stream()
        .filter(each -> each.stopBegun() == null)
        .map(StartRecord::resource)
        .collect(Collectors.toSet());
  }

  /** Returns the services that have a record, in the order of their starts. */
  synchronized List<Claim> claims() {
    return records.values().stream()
        .filter(each -> Claim.appliesTo(each.agent()))
        .map(each ->
            new Claim(
                each.resource(), false, Claim.Evidence.UNVERIFIED, each.agent(), each.digest()))
        .toList();
  }

  /**
   * Returns the agent call for an operation; a stop or demote uses the agent and parameters of the
   * start.
   */
  PlannedAgentCall callFor(OperationAssignment assignment) {
    StartRecord startRecord = find(resource(assignment));
    return startRecord != null && task(assignment).isStopOrDemote()
        ? withStartParameters(startRecord, assignment.call())
        : assignment.call();
  }

  /**
   * Returns the same call with the agent and parameters of the start. Options of the start that the
   * call lacks are added: an agent may refuse to stop a database that is in no promotable clone any
   * more.
   */
  static PlannedAgentCall withStartParameters(StartRecord startRecord, PlannedAgentCall call) {
    Map<String, String> parameters = new HashMap<>(call.parameters());
    parameters.keySet().retainAll(operationParameters(call));
    parameters.putAll(startRecord.parameters());
    Map<String, String> meta =
        new HashMap<>(Objects.requireNonNullElse(startRecord.metaAttributes(), Map.of()));
    meta.putAll(call.meta());
    return new PlannedAgentCall(
        startRecord.agent(),
        parameters,
        meta,
        call.delayMs(),
        call.timeoutMs(),
        call.digest(),
        call.operationParameters(),
        call.impliedTimeout());
  }

  /**
   * Records a start or stop before it begins, because it may take effect although it is
   * interrupted.
   */
  synchronized void operationStarting(OperationAssignment assignment) {
    StartRecord startRecord = records.get(resource(assignment));
    if (STARTING.contains(task(assignment))) {
      recordRunning(assignment);
    } else if (task(assignment) == Task.STOP && startRecord != null) {
      interruptedStops.remove(startRecord.resource());
      put(startRecord.withStopBegun(true));
    }
  }

  /** Returns whether the end of an earlier daemon has interrupted the stop of a resource. */
  synchronized boolean hasInterruptedStop(String resource) {
    return interruptedStops.contains(resource);
  }

  /** Returns whether a stop of a resource has begun, and has not succeeded yet. */
  synchronized boolean hasUnfinishedStop(String resource) {
    return Stream.ofNullable(find(resource)).anyMatch(record -> record.stopBegun() != null);
  }

  /** Forgets an interrupted stop, because the leader has been told. */
  synchronized void forgetInterruptedStop(String resource) {
    interruptedStops.remove(resource);
  }

  /** Updates the record after an operation other than a probe. */
  synchronized void operationEnded(OperationAssignment assignment, OperationResult result) {
    String resource = resource(assignment);
    boolean succeeded = result.isAsExpected(task(assignment), OcfExitCode.OK);
    if (RELOADING.contains(task(assignment)) && succeeded) {
      recordRunning(assignment);
    } else if (task(assignment) == Task.STOP) {
      if (succeeded) {
        remove(resource);
        vanished.remove(resource);
      } else if (result.status() != OperationResult.CANCELLED) {
        doubtful.add(resource);
        Optional.ofNullable(records.get(resource))
            .ifPresent(kept -> put(kept.withStopBegun(false)));
      }
    } else if (STARTING.contains(task(assignment))
        && result.status() == OperationResult.NOT_INSTALLED) {
      remove(resource);
    }
  }

  /** Records a resumed start or promotion, if the earlier daemon could not write its record. */
  synchronized void restore(OperationAssignment activation) {
    if (!records.containsKey(resource(activation))) {
      recordRunning(activation);
    }
  }

  /** Records that a service is running with the agent and parameters of an assignment. */
  synchronized void recordRunning(OperationAssignment assignment) {
    PlannedAgentCall call = assignment.call();
    StartRecord earlier = records.get(resource(assignment));
    StartRecord startRecord =
        new StartRecord(
            resource(assignment),
            call.agent(),
            resourceParameters(call),
            call.digest(),
            call.meta(),
            // A probe changes nothing, and the leader may not have been told yet.
            task(assignment) == Task.MONITOR && hasInterruptedStop(resource(assignment))
                ? true
                : null,
            earlier == null ? Long.valueOf(++lastPosition) : earlier.position());
    doubtful.remove(startRecord.resource());
    put(startRecord);
  }

  private static long position(StartRecord startRecord) {
    return Objects.requireNonNullElse(startRecord.position(), 0L);
  }

  private void put(StartRecord startRecord) {
    if (!startRecord.equals(records.put(startRecord.resource(), startRecord))) {
      store.write(startRecord);
    }
  }

  /** Removes the record of a service that is not running any more. */
  synchronized void remove(String resource) {
    doubtful.remove(resource);
    if (records.remove(resource) != null) {
      vanished.add(resource);
      store.delete(resource);
    }
  }

  /**
   * Marks a record as doubtful.
   *
   * @return false if it was doubtful already
   */
  synchronized boolean markDoubtful(String resource) {
    return doubtful.add(resource);
  }

  /** Returns the parameters of a call without those that belong to the operation only. */
  static Map<String, String> resourceParameters(PlannedAgentCall call) {
    Map<String, String> parameters = new HashMap<>(call.parameters());
    parameters.keySet().removeAll(operationParameters(call));
    return parameters;
  }

  private static Set<String> operationParameters(PlannedAgentCall call) {
    Set<String> names = call.operationParameters();
    return names == null ? Set.of() : names;
  }

  private static String resource(OperationAssignment assignment) {
    return assignment.operation().entry().resource();
  }

  private static TaskName task(OperationAssignment assignment) {
    return assignment.operation().entry().task();
  }
}
