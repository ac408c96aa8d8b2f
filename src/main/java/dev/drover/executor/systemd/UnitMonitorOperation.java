package dev.drover.executor.systemd;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.model.status.OcfExitCode;
import java.util.Optional;
import java.util.function.Consumer;

/** Checks whether a unit runs, and waits while it changes state. */
final class UnitMonitorOperation extends UnitOperation {

  UnitMonitorOperation(
      SharedState sharedState, AgentCall call, String unit, Consumer<AgentResult> whenEnded) {
    super(sharedState, call, unit, whenEnded);
  }

  @Override
  void handleConnection(SystemdConnection systemdConnection) {
    requestStatus(systemdConnection);
  }

  @Override
  void handleStatus(SystemdConnection connection, UnitStatus status) {
    if (status.isChanging()) {
      checkLater();
    } else if (status.isRunning()
        && shared.runs().isRecordedAsStarted(unit)
        && !checksContainers()) {
      handleRunningUnit(connection);
    } else {
      handleResponse(
          connection,
          connection.requestServiceState(status),
          service -> handleService(connection, service));
    }
  }

  private void handleService(SystemdConnection connection, ServiceState service) {
    Optional<AgentResult> conflict = findSignerConflict(service);
    if (conflict.isPresent()) {
      finish(conflict.get());
    } else if (service.status().isRunning()) {
      shared.runs().observe(unit, service);
      checkContainers(connection, service);
    } else if (service.status().awaitsStart() && !service.isStartRefusedByGuard()) {
      noteProgress(
          service.status().describe()
              + ", but its start is queued; hint: see `systemctl list-jobs`");
      checkLater();
    } else {
      new UnitStopCheck(this, service)
          .findDoubt(connection, doubt -> handleStoppedUnit(service.status(), doubt));
    }
  }

  private boolean checksContainers() {
    return !call.interval().isZero() && isGuarded();
  }

  /** If the engine is silent, the service may well run. {@link ContainerGuards} reports that. */
  private void checkContainers(SystemdConnection connection, ServiceState service) {
    if (!checksContainers()
        || !service.status().activeState.equals("active")
        || !UnitLaunches.existIn(service)) {
      handleRunningUnit(connection);
      return;
    }
    schedule(remainingTime().toMillis() * 3 / 4, () -> handleRunningUnit(connection));
    handleOnAgentThread(
        shared.containers().findDead(new UnitLaunches(this, connection, service), service),
        (dead, cause) -> {
          if (cause == null && dead.isPresent()) {
            finishWithExitCode(
                OcfExitCode.GENERIC_ERROR, service.status().describe() + ", but " + dead.get());
          } else if (cause != null && shared.containers().haveAllEnded(service)) {
            finishWithExitCode(
                OcfExitCode.GENERIC_ERROR,
                service.status().describe() + ", but its engine is down, and no container runs");
          } else {
            handleRunningUnit(connection);
          }
        });
  }

  private void handleStoppedUnit(UnitStatus status, Optional<String> doubt) {
    if (doubt.isPresent()) {
      finishWithExitCode(OcfExitCode.GENERIC_ERROR, doubt.get());
    } else if (status.isMissing()) {
      finish(AgentResult.notInstalled("the unit `%s` does not exist".formatted(unit)));
    } else {
      finishWithExitCode(
          OcfExitCode.NOT_RUNNING, status.activeState.equals("inactive") ? "" : status.describe());
    }
  }

  /** A unit that Drover has not started gets its drop-in now. A probe must change nothing. */
  private void handleRunningUnit(SystemdConnection connection) {
    Runnable succeed = () -> finishWithExitCode(OcfExitCode.OK, "");
    if (!call.interval().isZero() && shared.dropIns().write(unit)) {
      handleResponse(
          connection, connection.reloadUnitFiles(), done -> succeed.run(), cause -> succeed.run());
    } else {
      succeed.run();
    }
  }

  @Override
  void cancelJob() {
    // A monitor has no job.
  }
}
