package dev.drover.simulator.cluster;

import dev.drover.executor.TimeoutAdvisor;
import dev.drover.model.Role;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Notification;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.TimerVariables;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates resource agents on the simulated machines. They report the real state of services, and
 * fail as scenarios request.
 */
public final class SimulatedAgents {
  /**
   * Holds the duration of a simulated operation and computes its result.
   *
   * @param result applies the effect and returns the result; called once, at the end of the
   *     operation
   */
  public record SimulatedOperation(Duration duration, Supplier<OperationResult> result) {}

  /** The time that an operation takes, unless a scenario says otherwise. */
  public static final Duration DEFAULT_DURATION = Duration.ofSeconds(1);

  private static final OperationResult STALLED =
      new OperationResult(OperationResult.DONE, InjectedFaults.GENERIC_ERROR, "makes no progress");

  /** The reason tells a crash from the regular end of a job. */
  private static final OperationResult DIED =
      new OperationResult(OperationResult.DONE, OcfExitCode.NOT_RUNNING, "it has died");

  private final SimulatedMachines machines;
  private final InjectedFaults faults;

  public SimulatedAgents(SimulatedMachines machines, InjectedFaults faults) {
    this.machines = machines;
    this.faults = faults;
  }

  /** Starts an operation. */
  SimulatedOperation simulateOperation(StartedAction started, OperationAssignment assignment) {
    Action action = started.action();
    HistoryEntry entry = assignment.operation().entry();
    String node = assignment.operation().node();
    Optional<OperationResult> fault =
        faults.useFault(entry.resource(), operationName(action), node);
    boolean hangs = fault.filter(SimulatedAgents::isTimeout).isPresent();
    PlannedAgentCall call = assignment.call();
    Duration delay = Duration.ofMillis(call.delayMs());
    if (hangs) {
      return SimulatedPostgresqlAgent.findStallLimit(
              call.agent(), entry.task(), call.parameters(), timeoutOf(call, entry))
          .map(limit -> new SimulatedOperation(delay.plus(limit), () -> STALLED))
          .orElseGet(() -> timeOut(delay.plus(timeoutOf(call, entry))));
    }
    Optional<Duration> stated =
        faults.durations().useForOperation(entry.resource(), operationName(action), node);
    if (call.agent().isTimer() && entry.task() == Task.STOP) {
      stated = stated.map(restOfJob -> waitForJob(call, restOfJob, timeoutOf(call, entry)));
    } else if (stated.isPresent() && stated.get().compareTo(timeoutOf(call, entry)) >= 0) {
      return timeOut(delay.plus(timeoutOf(call, entry)));
    }
    return new SimulatedOperation(
        delay.plus(stated.orElse(DEFAULT_DURATION)),
        () -> fault.orElseGet(() -> applyOperation(started, entry, node)));
  }

  /**
   * The stated time of a timer's stop is what its job still needs. A node interrupts the job in
   * time, at the earliest after half of the timeout.
   */
  private static Duration waitForJob(PlannedAgentCall stop, Duration restOfJob, Duration timeout) {
    if (stop.meta().containsKey(TimerVariables.INTERRUPTS_JOB)) {
      return DEFAULT_DURATION;
    }
    Duration limit = stop.mayTakeLonger() ? TimerVariables.DEFAULT_WAIT : timeout.dividedBy(2);
    return Collections.min(List.of(restOfJob, limit));
  }

  private static Duration timeoutOf(PlannedAgentCall call, HistoryEntry entry) {
    Duration assumed =
        call.mayTakeLonger() ? TimeoutAdvisor.assume(call.agent(), entry.task()) : Duration.ZERO;
    return Duration.ofMillis(Math.max(call.timeoutMs(), assumed.toMillis()));
  }

  private static SimulatedOperation timeOut(Duration after) {
    return new SimulatedOperation(after, () -> InjectedFaults.TIMED_OUT);
  }

  private static boolean isPromotable(StartedAction started) {
    return started.decision().decision().decision().assessment().resources().stream()
        .anyMatch(clone -> clone.promotable() && contains(clone, started.action().resource()));
  }

  private static boolean contains(ResourceAssessment resource, @Nullable String id) {
    for (ResourceAssessment member : resource.members()) {
      if (contains(member, id)) {
        return true;
      }
    }
    return resource.id().equals(id);
  }

  private static boolean isTimeout(OperationResult result) {
    return result.status() == OperationResult.TIMEOUT;
  }

  /** Returns the name of an operation in scenario files. */
  public static String operationName(Action action) {
    Notification notification = Notification.of(action.parameters());
    if (notification != null) {
      return notification.label();
    }
    return (action.isProbe() ? Task.PROBE : action.task()).text();
  }

  /** Returns whether the service is the connection to a remote node without power. */
  private boolean isUnreachable(String service) {
    return machines
        .findMachine(service)
        .filter(machine -> !machine.isMember() && !machine.hasPower())
        .isPresent();
  }

  private OperationResult applyOperation(StartedAction started, HistoryEntry entry, String node) {
    Action action = started.action();
    String service = entry.resource();
    Role currentRole = machines.machine(node).role(service);
    String cause = action.task() + " " + service + " on " + node;
    switch (action.task().known()) {
      case MONITOR -> {
        faults.log().serviceInspected(service, node);
        boolean hasDied =
            entry.intervalMs() > 0
                && entry.expectedRc() != OcfExitCode.NOT_RUNNING
                && !currentRole.isActive();
        return hasDied ? DIED : runMonitor(service, node);
      }
      case START -> {
        if (isUnreachable(service)) {
          return OperationResult.exited(InjectedFaults.GENERIC_ERROR);
        }
        if (machines.findMachine(service).filter(remote -> !remote.isMember()).isPresent()) {
          machines.moveConnection(service, node, cause);
        } else if (!currentRole.isActive()) {
          setRole(node, service, isPromotable(started) ? Role.UNPROMOTED : Role.STARTED, cause);
        }
      }
      case STOP -> setRole(node, service, Role.STOPPED, cause);
      case PROMOTE -> setRole(node, service, Role.PROMOTED, cause);
      case DEMOTE -> setRole(node, service, Role.UNPROMOTED, cause);
      // Move the service at once, so that it never runs on both machines or on none.
      case MIGRATE_TO ->
          Optional.ofNullable(entry.target())
              .ifPresent(target -> machines.migrateService(service, node, target, cause));
      // Notifications, reloads and cancellations do not change the role.
      default -> {}
    }
    return OperationResult.exited(OcfExitCode.OK);
  }

  private void setRole(String node, String service, Role role, String cause) {
    faults.log().roleSet(service, node);
    machines.setRole(node, service, role, cause, true);
  }

  /**
   * Returns the result of a monitor. The monitor of a connection also checks that its remote node
   * is reachable.
   */
  OperationResult runMonitor(String service, String node) {
    Role role = machines.machine(node).role(service);
    return OperationResult.exited(
        role.isActive() && isUnreachable(service)
            ? InjectedFaults.GENERIC_ERROR
            : OperationHistoryWriter.exitCode(role));
  }
}
