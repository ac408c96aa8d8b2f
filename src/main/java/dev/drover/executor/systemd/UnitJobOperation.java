package dev.drover.executor.systemd;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.systemd.SystemdConnection.UnitJobType;
import dev.drover.model.status.OcfExitCode;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.freedesktop.dbus.DBusPath;
import org.jspecify.annotations.Nullable;

/** Runs a job for a unit, such as a start or a reload, and waits until the job has completed. */
class UnitJobOperation extends UnitOperation {
  /** How long to wait for the signal of a job after the unit's state shows that it has ended. */
  private static final long SIGNAL_DELAY_MILLIS = 100;

  /** The result of a job whose signal was missed. */
  private static final String UNKNOWN_RESULT = "";

  private UnitJobType jobType;
  private @Nullable SystemdConnection currentConnection;
  private @Nullable DBusPath job;
  private @Nullable Throwable rejection;
  private boolean hasJobEnded;
  private boolean hasJobFailed;

  UnitJobOperation(
      SharedState sharedState,
      AgentCall call,
      UnitJobType jobType,
      String unit,
      Consumer<AgentResult> whenEnded) {
    super(sharedState, call, unit, whenEnded);
    this.jobType = jobType;
  }

  final UnitJobType jobType() {
    return jobType;
  }

  /** Whether the last job has run the unit's commands, and has ended with {@code failed}. */
  final boolean hasJobFailed() {
    return hasJobFailed;
  }

  /** Runs another job after the previous one has ended. */
  final void continueWith(UnitJobType nextJobType) {
    jobType = nextJobType;
    job = null;
    hasJobEnded = false;
    beginNextStep();
  }

  @Override
  void handleConnection(SystemdConnection connection) {
    currentConnection = connection;
    rejection = null;
    if (job != null) {
      requestStatus(connection);
    } else if (updateDropIn()) {
      // If systemd rejects the reload, the job still uses the previous drop-ins.
      handleResponse(
          connection,
          connection.reloadUnitFiles(),
          done -> queueJob(connection),
          cause -> queueJob(connection));
    } else {
      queueJob(connection);
    }
  }

  /** Prepares the drop-ins for the job. Returns whether they have changed. */
  private boolean updateDropIn() {
    return switch (jobType) {
      case START -> shared.dropIns().write(unit);
      case STOP, UNORDERED_STOP -> shared.dropIns().prepareStop(unit);
      case EMPTY_START -> shared.dropIns().writeEmptyStart(unit);
      case RELOAD -> false;
    };
  }

  /** Queues the job, after systemd has read the drop-ins. */
  void queueJob(SystemdConnection connection) {
    shared.jobs().requestSent();
    CompletableFuture<DBusPath> queuedJob = connection.queueJob(jobType, unit);
    queuedJob.whenComplete((path, cause) -> {
      if (cause == null) {
        handleQueuedJob(connection, path);
      }
      shared.jobs().responseReceived();
    });
    handleResponse(
        connection,
        queuedJob,
        path -> {
          if (!hasJobEnded) {
            checkLater();
          }
        },
        cause -> {
          rejection = cause;
          requestStatus(connection);
        });
  }

  private void handleQueuedJob(SystemdConnection connection, DBusPath path) {
    if (hasEnded()) {
      connection.cancelJob(path);
    } else {
      job = path;
      shared.jobs().await(path, this::handleJobEnd);
    }
  }

  @Override
  void handleStatus(SystemdConnection connection, UnitStatus status) {
    if (rejection != null) {
      handleRejection(connection, rejection, status);
    } else if (!hasJobEnded && !status.jobPath.equals(job)) {
      schedule(SIGNAL_DELAY_MILLIS, () -> handleJobEnd(UNKNOWN_RESULT));
    } else if (status.isChanging() || (hasJobEnded && status.jobPath.equals(job))) {
      checkLater();
    } else if (hasJobEnded) {
      handleFinalState(connection, status);
    } else {
      handleWaitingJob(connection);
    }
  }

  /** Handles a job that has not begun yet. */
  void handleWaitingJob(SystemdConnection connection) {
    checkLater();
  }

  /** Handles a job that systemd has rejected, or that has not ended with {@code done}. */
  void handleFailedJob(AgentResult result) {
    finish(result);
  }

  /** Handles a job that another job has replaced, or that someone has canceled. */
  void handleCanceledJob(AgentResult result) {
    handleFailedJob(result);
  }

  @Override
  void cancelJob() {
    shared.dropIns().removeEmptyStart(unit);
    if (job != null && !hasJobEnded) {
      shared.jobs().stopWaiting(job);
      if (currentConnection != null) {
        currentConnection.cancelJob(job);
      }
    }
  }

  /**
   * The unit's state shows why systemd rejected the job. The library reports the message of an
   * error, but not its name.
   */
  private void handleRejection(SystemdConnection connection, Throwable cause, UnitStatus status) {
    String message = SystemdConnection.errorMessage(cause);
    if (!status.isLoaded() && jobType == UnitJobType.STOP && !status.isRunning()) {
      // A missing unit needs no job.
      handleFinalState(connection, status);
    } else if (!status.isLoaded()) {
      handleFailedJob(AgentResult.notInstalled(message));
    } else if (jobType == UnitJobType.RELOAD && status.isRunning()) {
      finish(AgentResult.notSupported(message));
    } else {
      handleFailedJob(AgentResult.error(message, elapsed()));
    }
  }

  private void handleJobEnd(String result) {
    hasJobEnded = true;
    hasJobFailed = result.equals("failed");
    if (job != null) {
      shared.jobs().stopWaiting(job);
    }
    switch (result) {
      case UNKNOWN_RESULT, "done" -> schedule(0, this::checkNow);
      case "timeout" ->
          handleFailedJob(
              AgentResult.timedOut(
                  "systemd's %s of `%s` timed out".formatted(jobType, unit), elapsed()));
      case "canceled" -> handleCanceledJob(toError(result));
      default -> handleFailedJob(toError(result));
    }
  }

  private AgentResult toError(String jobResult) {
    return AgentResult.error(
        "systemd's %s of `%s` completed with the result `%s`; hint: see `journalctl -u %s`"
            .formatted(jobType, unit, jobResult, unit),
        elapsed());
  }

  /** Checks the state that the unit has reached after the job. */
  void handleFinalState(SystemdConnection connection, UnitStatus status) {
    if (status.isRunning()) {
      finishWithExitCode(OcfExitCode.OK, "");
    } else {
      finish(AgentResult.error("%s after its %s".formatted(status.describe(), jobType), elapsed()));
    }
  }
}
