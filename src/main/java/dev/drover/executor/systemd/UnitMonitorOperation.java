package dev.drover.executor.systemd;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.UnitName;
import dev.drover.model.guard.StartGuard;
import dev.drover.model.status.OcfExitCode;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks whether a unit runs, and waits while it changes state. */
final class UnitMonitorOperation extends UnitOperation {
  /** What a monitor needs of its timeout to report a unit that stays stopped. */
  private static final Duration REPORT_TIME = Duration.ofSeconds(3);

  /** When this operation first found the unit stopped by a job; null if it has not. */
  private @Nullable Duration stoppedAt;

  private boolean wasRestarted;

  /** How the job of a timer has failed. That makes it degraded, which causes no recovery. */
  private Optional<String> jobFailure = Optional.empty();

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
        && !UnitName.isTimer(unit)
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
      if (!call.interval().isZero() && hasGuard(StartGuard.DEFAULT)) {
        wasRestarted = shared.restarts().observeRunning(unit, service);
      }
      checkParts(connection, service);
    } else if (service.status().awaitsStart() && !service.isStartRefusedByGuard()) {
      noteProgress(
          service.status().describe()
              + ", but its start is queued; hint: see `systemctl list-jobs`");
      checkLater();
    } else if (mayBeStartedAgain()) {
      checkLater();
    } else if (service.isTimer()) {
      new JobCheck(this, connection, service).confirmEnd(() -> checkStop(connection, service));
    } else if (call.interval().isZero() && hasGuard(StartGuard.DEFAULT)) {
      probeMembers(connection, service);
    } else {
      checkStop(connection, service);
    }
  }

  /**
   * The members of an umbrella start although its guard refuses it. They count as a running copy,
   * which is stopped alone, whereas a failed probe would also restart the healthy service.
   */
  private void probeMembers(SystemdConnection connection, ServiceState service) {
    handleOnAgentThread(
        UmbrellaMembers.of(this, service).isAnyRunning(),
        (isRunning, cause) -> {
          if (cause == null && isRunning) {
            finishWithExitCode(OcfExitCode.OK, "");
          } else {
            checkStop(connection, service);
          }
        });
  }

  private void checkStop(SystemdConnection connection, ServiceState service) {
    new UnitStopCheck(this, service)
        .findDoubt(connection, doubt -> handleStoppedUnit(connection, service, doubt));
  }

  /** Whether someone has just stopped the unit, and this node still lets them start it. */
  private boolean mayBeStartedAgain() {
    if (call.interval().isZero()
        || !shared.restarts().hasHadJob(unit)
        || !hasGuard(StartGuard.DEFAULT)) {
      return false;
    }
    if (stoppedAt == null) {
      stoppedAt = elapsed();
    }
    return elapsed().minus(stoppedAt).compareTo(OperatorRestarts.MAX_PAUSE) < 0
        && remainingTime().compareTo(REPORT_TIME) > 0;
  }

  /** Checks what a running unit has started. */
  private void checkParts(SystemdConnection connection, ServiceState service) {
    if (service.isTimer()) {
      new JobCheck(this, connection, service)
          .findFailure(failure -> {
            jobFailure = failure;
            handleRunningUnit(connection);
          });
    } else {
      checkContainers(connection, service);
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
        shared
            .containers()
            .findDead(new UnitLaunches(this, connection, service), service, isGuardStated()),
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

  private void handleStoppedUnit(
      SystemdConnection connection, ServiceState service, Optional<String> doubt) {
    if (doubt.isPresent()) {
      finishWithExitCode(OcfExitCode.GENERIC_ERROR, doubt.get());
    } else if (!keepsPermit() && shared.permits().revokeStanding(unit)) {
      // This result ends the claim, so it must have been true after the permit.
      shared.restarts().forget(unit);
      checkNow();
    } else if (service.status().isMissing()) {
      finish(AgentResult.notInstalled("the unit `%s` does not exist".formatted(unit)));
    } else {
      checkStrays(connection, service);
    }
  }

  /** For a probe, they are a running copy, like the {@linkplain #probeMembers members}. */
  private void checkStrays(SystemdConnection connection, ServiceState service) {
    StrayContainers strays = new StrayContainers(this, connection, service);
    handleOnAgentThread(
        strays.find(),
        (found, cause) -> {
          if (cause == null && found.isEmpty()) {
            finishWithExitCode(OcfExitCode.NOT_RUNNING, describeEnd(service));
          } else {
            finishWithExitCode(
                call.interval().isZero() ? OcfExitCode.OK : OcfExitCode.GENERIC_ERROR,
                cause == null ? strays.describe(found) : strays.describeSilence());
          }
        });
  }

  /** Gives no reason if the unit may have ended by itself, because its work is done. */
  private String describeEnd(ServiceState service) {
    boolean shouldRemain = !call.interval().isZero() && service.isOn("RemainAfterElapse");
    return service.status().isInactive() && !shouldRemain ? "" : service.describe();
  }

  private boolean keepsPermit() {
    return !call.interval().isZero() && shared.permits().isStandingLent(unit);
  }

  /** A unit that Drover has not started gets its drop-in now, but not from a probe. */
  private void handleRunningUnit(SystemdConnection connection) {
    if (hasGuard(StartGuard.DEFAULT) || UnitName.isTimer(unit)) {
      shared.permits().grantStanding(unit);
    }
    int exitCode = jobFailure.isPresent() ? OcfExitCode.DEGRADED : OcfExitCode.OK;
    Runnable succeed =
        () ->
            finish(
                AgentResult.completed(exitCode, jobFailure.orElse(""), elapsed())
                    .withRestart(wasRestarted));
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
