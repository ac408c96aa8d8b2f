package dev.drover.executor.systemd;

import dev.drover.executor.container.ContainerClient;
import java.util.List;
import java.util.Optional;

/**
 * What the state of a unit means for a {@link TimerJob}.
 *
 * @param observedClients see {@link ObservedClients}
 */
record JobState(ServiceState unit, List<ContainerClient> observedClients) {
  String name() {
    return unit.status().name;
  }

  boolean hasName(String name) {
    return name.equals(name()) || unit.texts("Names").anyMatch(name::equals);
  }

  /**
   * Whether it does work that will end. A oneshot unit is {@code activating} for its whole run, and
   * has nothing left to do when it remains active afterwards.
   */
  boolean isWorking(boolean allowsLeftovers) {
    UnitStatus status = unit.status();
    boolean hasMainProcess =
        unit.isService() && status.isRunning() && !status.subState.equals("exited");
    return hasMainProcess
        || status.isChanging()
        || (status.awaitsStart() && !unit.isStartRefusedByGuard())
        || (!status.isRunning() && unit.findProcess(allowsLeftovers).isPresent());
  }

  /** Whether it works, or has remained active. */
  boolean isPresent(boolean allowsLeftovers) {
    return unit.status().isRunning() || isWorking(allowsLeftovers);
  }

  /**
   * Whether its end needs the same evidence as that of a resource. A oneshot unit that does not
   * remain active is no launcher here, so its stop commands are neither evidence nor repeated. It
   * ends with its processes and its {@link JobContainers}.
   */
  boolean endsAsResource() {
    return !unit.isService()
        || (unit.remainsAfterExit() && !leavesOnlyContainers())
        || !UnitContainers.clientsOf(unit).isEmpty();
  }

  /** Whether the engine alone can tell what is left of a run that has not completed. */
  private boolean leavesOnlyContainers() {
    return JobContainers.areVisibleIn(unit)
        && !unit.status().isRunning()
        && !unit.hasStopCommands();
  }

  /** Whether it waits for containers, which outlive their clients. */
  boolean hasClients() {
    return JobContainers.existIn(this) || !UnitContainers.clientsOf(unit).isEmpty();
  }

  /** Describes how its latest run has failed; empty if it has not. */
  Optional<String> findFailure() {
    return unit.status().isFailed() ? Optional.of(unit.describe()) : Optional.empty();
  }
}
