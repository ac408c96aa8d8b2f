package dev.drover.executor.systemd;

import dev.drover.executor.AgentResult;
import dev.drover.executor.systemd.JobClientEnd.Intervention;
import dev.drover.executor.systemd.SystemdConnection.UnitJobType;
import dev.drover.model.plan.TimerVariables;
import dev.drover.model.status.OcfExitCode;
import java.time.Duration;
import java.util.Optional;

/**
 * Completes the stop of a timer that is itself inactive: waits for its {@link TimerJob}, then stops
 * it, and at last kills it, at the times of a {@link JobSchedule}. Then it has the engine stop what
 * is left of its {@link JobContainers}.
 *
 * <p>The timer has lost its permit by now, so the guard refuses each further run.
 */
final class JobEnding {
  private static final int SIGTERM = 15;
  private static final int SIGKILL = 9;

  private final UnitOperation operation;
  private final boolean allowsLeftovers;
  private boolean hasWaited;
  private boolean hasSignalledLeftovers;
  private Intervention intervention = Intervention.NONE;

  /** What this stop waits for after the job's processes have ended; empty if nothing. */
  private Optional<String> obstacle = Optional.empty();

  /** Says that the job was stopped before its end; empty if it was not. */
  private Optional<String> interruption = Optional.empty();

  JobEnding(UnitOperation operation) {
    this.operation = operation;
    this.allowsLeftovers = operation.allowsLeftovers();
  }

  /** Whether the job has outlasted the timer. */
  boolean hasBegun() {
    return hasWaited || interruption.isPresent() || obstacle.isPresent();
  }

  /** Takes the next step. Unless that ends the operation, the operation calls this again. */
  void advance(SystemdConnection connection, ServiceState timer) {
    operation.handleResponse(
        connection,
        TimerJob.of(operation).find(connection, timer),
        found -> found.ifPresentOrElse(job -> advance(connection, job), () -> succeed("")));
  }

  private void advance(SystemdConnection connection, JobState job) {
    JobSchedule schedule = scheduleFor(job);
    boolean isWorking = job.isWorking(allowsLeftovers);
    operation.noteProgress("its job " + obstacle.orElseGet(job.unit().status()::describe));
    if (isWorking && !hasPassed(schedule.stopAt())) {
      hasWaited = true;
      operation.checkLater();
      return;
    }
    if (isWorking) {
      noteInterruption(job);
    }
    if (isWorking || job.unit().status().awaitsStart()) {
      interrupt(connection, job, schedule);
    } else if (JobContainers.existIn(job)) {
      endContainers(connection, job, () -> complete(connection, job, schedule));
    } else {
      complete(connection, job, schedule);
    }
  }

  private void interrupt(SystemdConnection connection, JobState job, JobSchedule schedule) {
    JobContainers.recordRun(operation, job);
    if (intervention == Intervention.NONE) {
      intervention = Intervention.STOPPED;
    }
    if (!job.endsAsResource()) {
      endProcesses(connection, job, schedule);
      operation.checkLater();
    } else if (JobContainers.existIn(job)) {
      stopWithEvidence(connection, job, schedule, operation::checkLater);
    } else {
      stopWithEvidence(connection, job, schedule, () -> succeed(describeEnd(job)));
    }
  }

  private void complete(SystemdConnection connection, JobState job, JobSchedule schedule) {
    if (job.endsAsResource()) {
      stopWithEvidence(connection, job, schedule, () -> succeed(describeEnd(job)));
    } else {
      succeed(describeEnd(job));
    }
  }

  /** Asks again until the timeout, because a restart of the engine may have ended the client. */
  private void endContainers(SystemdConnection connection, JobState job, Runnable whenGone) {
    JobContainers containers = new JobContainers(operation, connection, job, intervention);
    if (obstacle.isEmpty()) {
      waitFor(job.unit().status().describe() + ", and its container engine has not answered");
    }
    operation.handleOnAgentThread(
        containers.find(),
        (found, cause) ->
            found.ifPresentOrElse(remains -> stopRemains(containers, job, remains), whenGone));
  }

  private void stopRemains(JobContainers containers, JobState job, JobContainers.Remains remains) {
    waitFor(remains.reason());
    if (!remains.active().isEmpty()) {
      noteInterruption(job);
    }
    operation.handleOnAgentThread(
        containers.stop(remains), (done, cause) -> operation.checkLater());
  }

  private void waitFor(String reason) {
    obstacle = Optional.of(reason);
    operation.noteProgress("its job " + reason);
  }

  private void noteInterruption(JobState job) {
    if (interruption.isEmpty()) {
      interruption =
          Optional.of(
              "`%s` was interrupted after a wait of %d s"
                  .formatted(job.name(), operation.elapsed().toSeconds()));
    }
  }

  private JobSchedule scheduleFor(JobState job) {
    Duration timeout = operation.call.timeout();
    Duration stopTime = new UnitTimeouts(job.unit(), timeout).ofStop();
    boolean mayWait = !operation.call.isSet(TimerVariables.INTERRUPTS_JOB);
    JobSchedule schedule = JobSchedule.of(timeout, stopTime, mayWait);
    return job.hasClients() ? schedule.leavingTimeForEngine() : schedule;
  }

  /** The requests need no answer, because the next state shows their effect. */
  private void endProcesses(SystemdConnection connection, JobState job, JobSchedule schedule) {
    UnitStatus status = job.unit().status();
    if (status.isRunning() || status.isChanging() || status.awaitsStart()) {
      // systemd merges this with an earlier request. No other unit's stop may use up the time.
      connection.queueJob(UnitJobType.UNORDERED_STOP, job.name()).exceptionally(ignored -> null);
    } else if (!hasSignalledLeftovers) {
      // `KillMode=` has spared them.
      hasSignalledLeftovers = true;
      connection.signalProcesses(job.name(), SIGTERM);
    }
    if (hasPassed(schedule.killAt())) {
      kill(connection, job);
    }
  }

  /** A launcher or the client of a container is stopped as it would be as a resource. */
  private void stopWithEvidence(
      SystemdConnection connection, JobState job, JobSchedule schedule, Runnable whenStopped) {
    Duration untilKill = schedule.killAt().minus(operation.elapsed());
    operation.schedule(untilKill.toMillis(), () -> kill(connection, job));
    operation.handleOnAgentThread(
        UmbrellaMembers.ofJob(operation, job).stopAtOnce(),
        (failure, cause) -> failure.ifPresentOrElse(this::fail, whenStopped));
  }

  private void kill(SystemdConnection connection, JobState job) {
    if (job.unit().isOn("SendSIGKILL")) {
      intervention = Intervention.KILLED;
      connection.signalProcesses(job.name(), SIGKILL);
    }
  }

  /** No monitor sees a run that fails while the stop waits for it. */
  private String describeEnd(JobState job) {
    return interruption.or(() -> job.findFailure().filter(failure -> hasWaited)).orElse("");
  }

  private boolean hasPassed(Duration time) {
    return operation.elapsed().compareTo(time) >= 0;
  }

  private void succeed(String remark) {
    operation.finishWithExitCode(OcfExitCode.OK, remark);
  }

  private void fail(String reason) {
    operation.finish(AgentResult.error(reason, operation.elapsed()));
  }
}
