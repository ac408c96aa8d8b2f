package dev.drover.simulator.cluster;

import dev.drover.controller.gate.ClaimRecorder;
import dev.drover.controller.transition.OperationEffects;
import dev.drover.controller.transition.OperationEffects.FailureCounter;
import dev.drover.model.Role;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent.AgentSetsAttribute;
import dev.drover.state.NodeDraft;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs recurring monitors on the simulated nodes. */
public final class SimulatedMonitors {
  /** A recurring monitor and the time of its next run. */
  record DueMonitor(
      Instant time,
      Partition partition,
      String node,
      ResourceHistory history,
      OperationRecord operation) {}

  /** An injected failure after which the next run of the monitor succeeds again. */
  private record PassingFailure(String node, String operationKey, long time) {}

  private final Set<PassingFailure> passingFailures = new HashSet<>();
  private final SimulatedMachines machines;
  private final SimulatedMembership membership;
  private final SimulatedAgents agents;
  private final InjectedFaults faults;

  SimulatedMonitors(SimulatedWorld world, SimulatedMembership membership, InjectedFaults faults) {

    this.machines = world.machines();
    this.membership = membership;
    this.faults = faults;
    agents = new SimulatedAgents(machines, faults);
  }

  /**
   * Advances the clock to the next monitor that has an unexpected result or changes an attribute.
   *
   * @param until the latest time to consider
   * @return the task that runs all monitors of that time; null if there is none, and the clock is
   *     unchanged
   */
  @Nullable Runnable advanceToNextChange(Instant until) {
    List<DueMonitor> changing = findChangingMonitors(until);
    Optional<Instant> next = changing.stream().map(DueMonitor::time).min(Comparator.naturalOrder());
    if (next.isEmpty()) {
      return null;
    }
    machines.setClock(next.get());
    return () -> changing.stream().filter(due -> due.time.equals(next.get())).forEach(this::run);
  }

  /** Returns the time to which {@link #advanceToNextChange} would advance. */
  public Optional<Instant> nextChangeTime(Instant until) {
    return findChangingMonitors(until).stream()
        .map(DueMonitor::time)
        .min(Comparator.naturalOrder());
  }

  /** Returns the services that have a running recurring monitor, by node. */
  public Map<String, Set<String>> monitoredServices() {
    return findActiveMonitors().stream()
        .collect(
            Collectors.groupingBy(
                DueMonitor::node,
                Collectors.mapping(due -> due.operation.resource(), Collectors.toSet())));
  }

  private List<DueMonitor> findChangingMonitors(Instant until) {
    return findActiveMonitors().stream()
        .filter(due -> !due.time.isAfter(until))
        .filter(due -> hasFailed(due) || !changingWrites(due).isEmpty())
        .toList();
  }

  private boolean hasFailed(DueMonitor due) {
    OperationResult result = agents.runMonitor(due.operation.resource(), due.node);
    return !result.isAsExpected(Task.MONITOR, due.operation.exitCode()) && counts(due);
  }

  /** A default monitor does not count where it has never found its service running. */
  private static boolean counts(DueMonitor due) {
    ClusterMemory memory = due.partition.state().status().memory();
    return memory
        .findDefaultMonitor(
            InstanceName.primitiveOf(due.operation.resource()), due.operation.intervalMs())
        .map(monitor -> !monitor.missingOn().contains(due.node))
        .orElse(true);
  }

  private List<AgentSetsAttribute> changingWrites(DueMonitor due) {
    return faults.attributeWrites(due.operation.resource(), Task.MONITOR.text(), due.node).stream()
        .filter(write -> membership.wouldChange(due.partition, due.node, write))
        .toList();
  }

  private void run(DueMonitor due) {
    changingWrites(due).forEach(write -> membership.write(due.partition, due.node, write));
    if (hasFailed(due)) {
      report(due, agents.runMonitor(due.operation.resource(), due.node));
    }
  }

  /**
   * Runs all monitors of the given services for which a fault was injected. Each monitor fails at
   * most once.
   */
  public void failMonitorsOf(Set<String> services) {
    for (DueMonitor due : findActiveMonitors()) {
      String service = due.operation.resource();
      if (ServiceNames.includes(services, service)) {
        faults
            .useFault(service, Task.MONITOR.text(), due.node)
            .ifPresent(result -> reportInjectedFailure(due, service, result));
      }
    }
  }

  /**
   * Makes the connection monitor of a remote node fail immediately, because an action on that node
   * got no answer.
   *
   * @param node ignored if it is not a remote node, or if its connection has no monitor
   */
  public void reportLostConnection(String node) {
    for (DueMonitor due : findActiveMonitors()) {
      if (due.operation.resource().equals(node) && hasFailed(due)) {
        report(due, agents.runMonitor(node, due.node));
      }
    }
  }

  private void reportInjectedFailure(DueMonitor due, String service, OperationResult result) {
    if (result.exitCode() == OcfExitCode.NOT_RUNNING) {
      machines.setRole(due.node, service, Role.STOPPED, service + " dies on " + due.node, false);
    } else if (!faults.hasFault(service, Task.MONITOR.text(), due.node)) {
      long now = machines.clock().getEpochSecond();
      passingFailures.add(new PassingFailure(due.node, due.operation.key(), now));
    }
    report(due, result);
  }

  void report(DueMonitor due, OperationResult result) {
    OperationRecord monitor = due.operation;
    String service = monitor.resource();
    faults.log().serviceInspected(service, due.node);
    OperationHistoryWriter.HistoryEntry entry =
        OperationHistoryWriter.HistoryEntry.simple(
            service,
            due.history.resource(),
            due.history.agent(),
            monitor.operation(),
            monitor.intervalMs(),
            monitor.exitCode());
    due.partition.updateState((StatusDraft status) -> {
      NodeDraft node = status.node(due.node);
      // a failure of a recurring monitor is never fatal
      FailureCounter.count(
          node,
          service,
          monitor.operation(),
          monitor.intervalMs(),
          result.exitCode(),
          false,
          machines.clock());
      OperationHistoryWriter.recordResult(node, entry, result, machines.clock());
      OperationEffects.recordSignerConflict(status, due.node, entry, result, machines.clock());
      ClaimRecorder.monitorEnded(node, entry, result);
    });
  }

  /** Returns all recurring monitors that run, except those that reported a failure already. */
  List<DueMonitor> findActiveMonitors() {
    List<DueMonitor> running = new ArrayList<>();
    for (Partition partition : membership.partitions()) {
      for (NodeState node : partition.state().status().nodes()) {
        boolean reachable =
            membership.isMember(node.name())
                ? partition.contains(node.name())
                : isUp(node.name()) && (!machines.hasWorkerNodes() || node.belongsToCluster());
        if (!reachable) {
          continue;
        }
        for (ResourceHistory history : node.history()) {
          for (OperationRecord monitor : history.operations()) {
            if (isActive(node.name(), history, monitor) && !isRunByLeader(history)) {
              running.add(
                  new DueMonitor(nextRunTime(monitor), partition, node.name(), history, monitor));
            }
          }
        }
      }
    }
    return running;
  }

  private boolean isRunByLeader(ResourceHistory history) {
    return machines.hasWorkerNodes()
        && history.agent() != null
        && history.agent().isRemoteConnection();
  }

  private boolean isUp(String node) {
    return machines.findMachine(node).filter(SimulatedMachines.Machine::hasPower).isPresent();
  }

  private boolean hasPassed(String node, OperationRecord failure) {
    return passingFailures.contains(new PassingFailure(node, failure.key(), failure.lastChange()))
        && machines.clock().toEpochMilli() >= failure.lastChange() * 1000 + failure.intervalMs();
  }

  private boolean isActive(String node, ResourceHistory history, OperationRecord monitor) {
    if (monitor.intervalMs() <= 0
        || monitor.operation() != Task.MONITOR
        || monitor.recordsLastFailure()) {
      return false;
    }
    for (OperationRecord later : history.operations()) {
      if (later.callId() > monitor.callId()
          && later.recordsLastFailure()
          && !hasPassed(node, later)
          && OcfExitCode.withoutDegraded(later.operation(), later.exitCode()) == later.exitCode()) {
        return false;
      }
    }
    return true;
  }

  private Instant nextRunTime(OperationRecord monitor) {
    Instant last = Instant.ofEpochSecond(monitor.lastRun());
    long runs = Math.max(0, last.until(machines.clock(), ChronoUnit.MILLIS) / monitor.intervalMs());
    return last.plusMillis(monitor.intervalMs() * (runs + 1));
  }
}
