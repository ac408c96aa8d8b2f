package dev.drover.executor.systemd;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.systemd.SystemdConnection.UnitJobType;
import dev.drover.model.status.OcfExitCode;
import java.util.List;
import java.util.function.Consumer;

/**
 * Stops a unit, and succeeds only if its {@link ServiceState} shows that the service is gone.
 *
 * <p>systemd runs {@code ExecStop} only for an active unit, and so not after a failed or
 * interrupted start. If something may be left, this operation makes the unit active without its
 * start commands, and stops it again.
 */
final class UnitStopOperation extends UnitJobOperation {
  /** Whether the unit was active before the latest stop job, so that its stop commands ran. */
  private boolean wasActive;

  private boolean wasInactive;
  private boolean isRepeated;
  private boolean mustRepetitionSucceed;

  UnitStopOperation(
      SharedState sharedState, AgentCall call, String unit, Consumer<AgentResult> whenEnded) {
    super(sharedState, call, UnitJobType.STOP, unit, whenEnded);
  }

  @Override
  void queueJob(SystemdConnection connection) {
    handleResponse(
        connection,
        connection.requestStatus(unit).thenCompose(connection::requestServiceState),
        service -> queueJob(connection, service));
  }

  private void queueJob(SystemdConnection connection, ServiceState service) {
    UnitStatus status = service.status();
    wasActive = status.activeState.equals("active");
    wasInactive = status.activeState.equals("inactive");
    if (jobType() == UnitJobType.EMPTY_START
        && !service.startCommands().equals(List.of(UnitDropIns.EMPTY_COMMAND))) {
      // The drop-in is not in force, so the job would start the service.
      continueWith(UnitJobType.STOP);
    } else if (!status.isLoaded() && status.subState.equals("exited")) {
      fail(
          "%s, but its file is `%s`, so it has no stop commands; hint: restore the file"
              .formatted(status.describe(), status.loadState));
    } else {
      super.queueJob(connection);
    }
  }

  /**
   * Lets a stop ignore the order of units if it waits for the stop of Drover, which waits for it.
   * That happens to each unit that is ordered before Drover, such as Docker or a mount. Other units
   * that are stopping get half of the timeout to finish first.
   */
  @Override
  void handleWaitingJob(SystemdConnection connection) {
    handleResponse(
        connection,
        connection.requestStoppingUnits(),
        units -> {
          if (jobType() == UnitJobType.STOP
              && units.stream().anyMatch(other -> other.name.equals(UnitDropIns.DROVER_UNIT))
              && (units.size() == 1 || elapsed().multipliedBy(2).compareTo(call.timeout()) > 0)) {
            // systemd merges this job into the one that waits.
            connection.queueJob(UnitJobType.UNORDERED_STOP, unit).exceptionally(ignored -> null);
          }
          checkLater();
        });
  }

  @Override
  void handleFailedJob(AgentResult result) {
    if (jobType() == UnitJobType.EMPTY_START) {
      continueWith(UnitJobType.STOP);
    } else {
      finish(result);
    }
  }

  @Override
  void handleFinalState(SystemdConnection connection, UnitStatus status) {
    if (jobType() == UnitJobType.EMPTY_START) {
      continueWith(UnitJobType.STOP);
    } else if (status.isRunning()) {
      fail(status.describe() + " after its stop");
    } else {
      handleResponse(connection, connection.requestServiceState(status), this::checkService);
    }
  }

  private void checkService(ServiceState service) {
    boolean wereCommandsSkipped = !wasActive && !wasInactive;
    if (wereCommandsSkipped && !isRepeated && service.mayHaveLeftovers()) {
      isRepeated = true;
      mustRepetitionSucceed = service.dependsOnStopCommands();
      continueWith(UnitJobType.EMPTY_START);
    } else if (!service.processes().isEmpty()) {
      // With `KillMode=none` or `process`, systemd does not wait for them.
      service.findDoubt().ifPresent(this::noteProgress);
      checkLater();
    } else if (service.findDoubt().isPresent()
        || (mustRepetitionSucceed && (!wasActive || service.status().isFailed()))) {
      fail(service.describeUnconfirmedStop());
    } else {
      finishWithExitCode(OcfExitCode.OK, "");
    }
  }

  private void fail(String reason) {
    finish(AgentResult.error(reason, elapsed()));
  }
}
