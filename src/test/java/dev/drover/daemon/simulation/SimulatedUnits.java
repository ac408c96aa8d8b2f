package dev.drover.daemon.simulation;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent.RunningCall;
import dev.drover.executor.TimeoutAdvisor;
import dev.drover.executor.local.AutostartFinder;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.RunningProgram;
import dev.drover.model.guard.GuardedService;
import dev.drover.model.guard.StartGuard;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What systemd does on one machine apart from Drover's operations: it starts a service for someone
 * else, refuses that if the unit has a guard, and lets the daemon notice the start.
 */
public final class SimulatedUnits {
  /** If the signal is lost, the daemon notices a start at its next query. */
  private static final int MAX_NOTICE_MILLIS = 1_000;

  /** Why guards cannot be written; empty if they can. */
  public Optional<String> guardFailure = Optional.empty();

  /** Describes the units to the next daemon of this machine; null if nothing does. */
  public @Nullable AutostartFinder autostartFinder;

  /** Says how long operations may take, for the next daemon of this machine. */
  public TimeoutAdvisor timeoutAdvisor = TimeoutAdvisor.ASSUMING;

  /** What {@code journalctl} prints for each unit. */
  public final Map<String, String> journals = new HashMap<>();

  private final SimulatedCluster cluster;
  private final SimulatedMachine machine;
  private final Map<String, Runnable> watchers = new HashMap<>();

  /** On disk, so they outlast a loss of power. */
  private Map<String, StartGuard> guardedServices = Map.of();

  /** The services that anyone may start here under the default guard. */
  private final Set<String> standingPermits = new HashSet<>();

  /** The same for stopped services that the cluster leaves to an operator. */
  private final Set<String> lentPermits = new HashSet<>();

  SimulatedUnits(SimulatedCluster cluster, SimulatedMachine machine) {
    this.cluster = cluster;
    this.machine = machine;
  }

  public boolean isGuarded(String service) {
    return guardedServices.containsKey(service);
  }

  /** Starts a service as another unit, a socket or a person does, wherever else it runs. */
  public void startFromOutside(String service) {
    if (!machine.isOn() || machine.services.state(service).isActive()) {
      return;
    }
    StartGuard guard = guardedServices.get(service);
    boolean hasPermit = standingPermits.contains(service) || lentPermits.contains(service);
    if (guard != null && (guard.isStrict() || !hasPermit)) {
      cluster.log(machine.name, "systemd refuses to start " + service);
    } else {
      cluster.log(machine.name, service + " is started from outside");
      machine.services.adopt(service, SimulatedServices.State.STARTED);
    }
  }

  void guard(Map<String, GuardedService> resources, Consumer<Optional<String>> whenEnded) {
    lentPermits.clear();
    resources.entrySet().stream()
        .filter(each -> each.getValue().isLeftToOperator())
        .forEach(each -> lentPermits.add(ClusterFile.serviceOf(each.getKey())));
    if (guardFailure.isEmpty()) {
      guardedServices =
          resources.entrySet().stream()
              .filter(each -> each.getValue().agent().mayBeUnit())
              .collect(
                  Collectors.toMap(
                      each -> ClusterFile.serviceOf(each.getKey()),
                      each -> each.getValue().guard(),
                      (first, second) -> first));
      guardedServices.keySet().stream()
          .filter(service -> machine.services.state(service).isActive())
          .forEach(standingPermits::add);
    }
    whenEnded.accept(guardFailure);
  }

  /** Keeps the standing permit of a service up to date during a call of its agent. */
  Consumer<AgentResult> follow(AgentCall call, Consumer<AgentResult> whenEnded) {
    String service = ClusterFile.serviceOf(InstanceName.primitiveOf(call.resource()));
    if (call.task() == Task.STOP) {
      standingPermits.remove(service);
      lentPermits.remove(service);
    }
    if (call.task() != Task.START && call.task() != Task.MONITOR) {
      return whenEnded;
    }
    return result -> {
      if (AgentResult.isRunning(result.operationResult())) {
        standingPermits.add(service);
        lentPermits.remove(service);
      } else if (result.operationResult().isAsExpected(Task.MONITOR, OcfExitCode.NOT_RUNNING)) {
        standingPermits.remove(service);
        if (call.interval().isZero()) {
          lentPermits.remove(service);
        }
      }
      whenEnded.accept(result);
    };
  }

  void powerLost() {
    standingPermits.clear();
    lentPermits.clear();
  }

  RunningCall watch(DaemonProcess daemon, AgentCall call, Runnable whenStarted) {
    String service = ClusterFile.serviceOf(InstanceName.primitiveOf(call.resource()));
    Runnable watcher =
        () -> {
          Duration delay =
              cluster.time.random("units", daemon.machine.name).between(5, MAX_NOTICE_MILLIS);
          daemon.networkThread.after(delay, whenStarted);
        };
    watchers.put(service, watcher);
    stateChanged(service);
    return () -> watchers.remove(service, watcher);
  }

  void stateChanged(String service) {
    if (machine.services.state(service).isActive()) {
      Optional.ofNullable(watchers.remove(service)).ifPresent(Runnable::run);
    }
  }

  void daemonEnded() {
    watchers.clear();
  }

  RunningProgram runJournalctl(Program program, Consumer<ProgramResult> whenEnded) {
    String output =
        journals.entrySet().stream()
            .filter(journal -> program.command().contains("--unit=" + journal.getKey()))
            .map(Map.Entry::getValue)
            .collect(Collectors.joining());
    whenEnded.accept(new ProgramResult(ProgramResult.EndKind.EXITED, 0, output, "", Duration.ZERO));
    return () -> {};
  }
}
