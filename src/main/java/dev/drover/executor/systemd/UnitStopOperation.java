package dev.drover.executor.systemd;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.container.ContainerClient;
import dev.drover.executor.container.ContainerSearch.Leftover;
import dev.drover.executor.systemd.SystemdConnection.UnitJobType;
import dev.drover.executor.systemd.UnitContainers.Answer;
import dev.drover.model.config.StopWaiver;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.SignerConflict;
import dev.drover.model.task.Task;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stops a unit, and succeeds only if its {@link ServiceState} shows that the service is gone.
 *
 * <p>systemd runs {@code ExecStop} only for an active unit, and so not after a failed or
 * interrupted start. If something may be left, this operation makes the unit active without its
 * start commands, and stops it again.
 *
 * <p>A container outlives its client, so the engine is asked, and stops it if necessary. A job
 * outlives its timer, and has its own {@link JobEnding}.
 */
final class UnitStopOperation extends UnitJobOperation {
  /** Whether the unit was active before the latest stop job, so that its stop commands ran. */
  private boolean wasActive;

  private boolean wasInactive;

  /** Whether the stop job was canceled, so that the next one continues the same stop. */
  private boolean wasCanceled;

  /** The id of the start that the latest job was queued for. */
  private Optional<String> invocation = Optional.empty();

  /** Whether a foreign start has run since this operation began, and hides how the first ended. */
  private boolean wasStartedAgain;

  private boolean isRepeated;
  private boolean mustRepetitionSucceed;

  /** The run of the service before the repetition, which systemd counts as another start. */
  private UnitRun run = UnitRun.NONE;

  /** Whether the main process ran when this operation began, so that it was asked to end. */
  private boolean wasMainProcessRunning;

  /** How the clients have ended, before any repetition. */
  private ClientEnd clientEnd = ClientEnd.UNEXPLAINED;

  /** The container that was active in the engine's latest answer; null if there was none. */
  private @Nullable Leftover activeContainer;

  /**
   * Whether the service has exited, before or during the stop, because it detected another signer.
   */
  private boolean hasFoundSignerConflict;

  /** What this operation waits for after the unit has stopped. */
  private @Nullable String obstacle;

  private final JobEnding jobEnding;

  UnitStopOperation(
      SharedState sharedState, AgentCall call, String unit, Consumer<AgentResult> whenEnded) {
    super(sharedState, call, UnitJobType.STOP, unit, whenEnded);
    jobEnding = new JobEnding(this);
  }

  @Override
  void prepare() {
    shared.permits().revokeStanding(unit);
    shared.restarts().forget(unit);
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
    if (service.isTimer() && status.isRunning()) {
      TimerJob.of(this).adopt(service);
    }
    recordStateBeforeJob(service);
    hasFoundSignerConflict |= findSignerConflict(service).isPresent();
    if (!wasInactive && service.forgetsFailure() && shared.dropIns().writeServiceSettings(unit)) {
      handleResponse(
          connection,
          connection.reloadUnitFiles(),
          done -> queueJob(connection),
          cause -> queueJob(connection));
    } else if (jobType() == UnitJobType.EMPTY_START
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

  /** After a canceled job, keeps the earlier state unless the service was started again. */
  private void recordStateBeforeJob(ServiceState service) {
    UnitStatus status = service.status();
    boolean isNewStart =
        service.invocation().isPresent() && !service.invocation().equals(invocation);
    boolean isSameStop = wasCanceled && !isNewStart;
    wasStartedAgain |= wasCanceled && isNewStart;
    invocation = service.invocation();
    wasActive = status.activeState.equals("active") || (isSameStop && wasActive);
    wasInactive = status.isInactive() && (!isSameStop || wasInactive);
    UnitRun observed = shared.runs().observe(unit, service);
    if (!isRepeated && !(wasCanceled && observed.isStopped())) {
      run = observed;
      wasMainProcessRunning |= status.isRunning() && !status.subState.equals("exited");
    }
  }

  /**
   * Queues the stop again. A foreign start replaces the job even if a guard then refuses the start.
   * An irreversible job would make the start of each unit that wants this one fail.
   */
  @Override
  void handleCanceledJob(AgentResult result) {
    if (jobType() == UnitJobType.STOP) {
      wasCanceled = true;
      noteProgress("its stop job was canceled; hint: another unit may be starting it");
      continueWith(UnitJobType.STOP);
    } else {
      handleFailedJob(result);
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
    } else if (status.isRunning() && jobEnding.hasBegun()) {
      // Someone has started a timer without a guard again, which is no reason for fencing.
      continueWith(UnitJobType.STOP);
    } else if (status.isRunning()) {
      fail(status.describe() + " after its stop");
    } else {
      if (obstacle != null) {
        noteProgress(obstacle);
      }
      handleResponse(
          connection,
          connection.requestServiceState(status),
          service -> checkService(connection, service));
    }
  }

  private void checkService(SystemdConnection connection, ServiceState service) {
    if (service.isTimer()) {
      jobEnding.advance(connection, service);
      return;
    }
    if (!service.isService()) {
      stopMembers(service);
      return;
    }
    if (!isRepeated) {
      clientEnd = judgeClients(service);
      hasFoundSignerConflict |= findSignerConflict(service).isPresent();
    }
    boolean wereCommandsSkipped = !wasActive && !wasInactive && !run.isStopped();
    if (wereCommandsSkipped && !isRepeated && service.mayHaveLeftovers()) {
      repeatStop(service);
    } else if (run.isStopped() || UnitContainers.clientsOf(service).isEmpty()) {
      checkProcesses(connection, service, run.isStopped());
    } else {
      askEngine(connection, service);
    }
  }

  private ClientEnd judgeClients(ServiceState service) {
    if (wasStartedAgain) {
      return ClientEnd.UNEXPLAINED;
    }
    return wasMainProcessRunning
        ? ClientEnd.afterStop(service, wasActive)
        : ClientEnd.of(service, run);
  }

  private void repeatStop(ServiceState service) {
    isRepeated = true;
    wasCanceled = false;
    mustRepetitionSucceed = service.dependsOnStopCommands();
    continueWith(UnitJobType.EMPTY_START);
  }

  /** Completes the stop of a unit that is itself gone. */
  private void stopMembers(ServiceState service) {
    handleOnAgentThread(
        UmbrellaMembers.of(this, service).stop(),
        (failure, cause) -> failure.ifPresentOrElse(this::fail, this::succeed));
  }

  private void succeed() {
    finishWithExitCode(
        OcfExitCode.OK, hasFoundSignerConflict ? SignerConflict.FOUND_BY_STOP.reason() : "");
  }

  /** Asks the engine what the clients have left. */
  private void askEngine(SystemdConnection connection, ServiceState service) {
    UnitContainers containers = new UnitContainers(this, connection, service, run);
    if (obstacle == null) {
      noteProgress(service.status().describe() + ", and its container engine has not answered");
    }
    handleOnAgentThread(
        containers.find(clientEnd::asksAbout),
        (answer, cause) -> {
          if (cause == null) {
            endContainers(connection, service, containers, answer);
          } else {
            handleSilentEngine(connection, service, containers, cause);
          }
        });
  }

  private void endContainers(
      SystemdConnection connection,
      ServiceState service,
      UnitContainers containers,
      Answer answer) {
    Optional<Leftover> active = answer.leftovers().stream().filter(Leftover::isActive).findFirst();
    active.ifPresent(
        leftover -> waitFor(service.status().describe() + ", but " + leftover.describe()));
    activeContainer = active.orElse(null);
    // A stopped container only keeps its name from the next start, so its removal may fail.
    boolean hasTimeToRemove = remainingTime().compareTo(call.timeout().dividedBy(4)) > 0;
    if (active.isPresent() || (!answer.leftovers().isEmpty() && hasTimeToRemove)) {
      handleOnAgentThread(containers.end(answer.leftovers()), (done, cause) -> checkLater());
    } else {
      checkProcesses(connection, service, answer.isComplete());
    }
  }

  /** Asks again until the timeout, because a restart of the engine may have ended the client. */
  private void handleSilentEngine(
      SystemdConnection connection,
      ServiceState service,
      UnitContainers containers,
      Throwable cause) {
    boolean needsAnswer =
        containers.needsAnswer(clientEnd) && !isWaived(StopWaiver.UNCONFIRMED_STOP);
    // The stop commands know how to reach an engine that Drover cannot ask.
    boolean dependsOnStopCommands =
        service.hasStopCommandThatCanFail()
            && !UnitContainers.clientsOf(service).stream().allMatch(ContainerClient::canAskEngine);
    if (activeContainer == null && !needsAnswer) {
      checkProcesses(connection, service, false);
    } else if (dependsOnStopCommands && isRepeated) {
      mustRepetitionSucceed = true;
      checkProcesses(connection, service, false);
    } else if (dependsOnStopCommands && clientEnd == ClientEnd.ASKED) {
      // systemd may have forgotten their result.
      repeatStop(service);
    } else {
      String lastAnswer =
          activeContainer == null ? "" : "; by its last answer, " + activeContainer.describe();
      waitFor(containers.describeSilence(cause) + lastAnswer);
      checkLater();
    }
  }

  /**
   * Completes the stop when no process is left.
   *
   * @param isConfirmed whether the result of the stop commands does not matter
   */
  private void checkProcesses(
      SystemdConnection connection, ServiceState service, boolean isConfirmed) {
    Optional<String> process = service.findProcess(allowsLeftovers());
    if (process.isPresent()) {
      // With `KillMode=none` or `process`, systemd does not wait for it.
      waitFor(process.get());
      checkLater();
    } else if (isConfirmed || !lacksConfirmation(service)) {
      stopStrays(connection, service);
    } else {
      fail(service.describeUnconfirmedStop());
    }
  }

  private void stopStrays(SystemdConnection connection, ServiceState service) {
    StrayContainers strays = new StrayContainers(this, connection, service);
    handleOnAgentThread(
        strays.find(),
        (found, cause) -> {
          if (cause == null && !found.isEmpty()) {
            waitFor(strays.describe(found));
            handleOnAgentThread(strays.stop(found), (done, failure) -> checkLater());
          } else if (cause != null && !isWaived(StopWaiver.UNCONFIRMED_STOP)) {
            waitFor(strays.describeSilence());
            checkLater();
          } else {
            confirmStop(connection, service);
          }
        });
  }

  private void confirmStop(SystemdConnection connection, ServiceState service) {
    shared.strays().remove(unit);
    shared.runs().confirmStop(unit, service);
    if (shared.dropIns().removeServiceSettings(unit)) {
      connection.reloadUnitFiles().exceptionally(ignored -> null);
    }
    stopMembers(service);
  }

  /** A failed stop gets the node fenced, so no later operation could report the conflict. */
  @Override
  AgentResult toReportedResult(AgentResult result) {
    OperationResult outcome = result.operationResult();
    if (!hasFoundSignerConflict
        || outcome.status() == OperationResult.CANCELLED
        || outcome.isAsExpected(Task.STOP, OcfExitCode.OK)) {
      return result;
    }
    String reason =
        "`%s` has detected another signer, and its stop failed: %s"
            .formatted(unit, outcome.reason());
    return AgentResult.completed(OcfExitCode.OTHER_SIGNER, reason, elapsed());
  }

  private boolean lacksConfirmation(ServiceState service) {
    boolean hasLaunchedNothing =
        isRepeated && wasActive && service.confirmsSetupError(run.setupError());
    boolean hasRepetitionFailed =
        mustRepetitionSucceed && (!wasActive || service.status().isFailed());
    return (service.lacksConfirmation() || hasRepetitionFailed)
        && !hasLaunchedNothing
        && !isWaived(StopWaiver.UNCONFIRMED_STOP);
  }

  private void waitFor(String reason) {
    obstacle = reason;
    noteProgress(reason);
  }

  private void fail(String reason) {
    finish(AgentResult.error(reason, elapsed()));
  }
}
