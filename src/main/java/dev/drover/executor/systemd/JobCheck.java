package dev.drover.executor.systemd;

import dev.drover.executor.systemd.JobClientEnd.Intervention;
import dev.drover.model.status.OcfExitCode;
import java.util.Optional;
import java.util.function.Consumer;

/** Adds the state of a {@link TimerJob} to what a monitor has found out about its timer. */
final class JobCheck {
  private final UnitOperation monitor;
  private final SystemdConnection connection;
  private final ServiceState timer;

  JobCheck(UnitOperation monitor, SystemdConnection connection, ServiceState timer) {
    this.monitor = monitor;
    this.connection = connection;
    this.timer = timer;
  }

  /** Reports how the latest run has failed. A probe reports nothing, because a monitor follows. */
  void findFailure(Consumer<Optional<String>> whenFound) {
    observe(job -> whenFound.accept(job.flatMap(JobState::findFailure).filter(any -> !isProbe())));
  }

  /**
   * Ends the monitor of a stopped timer if its job may still run. For a probe that is a running
   * copy, which is stopped alone, whereas a failed probe would also restart the healthy timer.
   */
  void confirmEnd(Runnable whenEnded) {
    observe(found -> found.ifPresentOrElse(job -> confirmEnd(job, whenEnded), whenEnded));
  }

  private void confirmEnd(JobState job, Runnable whenEnded) {
    if (job.isPresent(monitor.allowsLeftovers())) {
      reportCopy(
          "`%s` is stopped, but its job `%s` still runs".formatted(monitor.unit, job.name()));
    } else if (JobContainers.existIn(job)) {
      monitor.handleOnAgentThread(
          new JobContainers(monitor, connection, job, Intervention.NONE).find(),
          (remains, cause) ->
              remains.ifPresentOrElse(this::reportRemains, () -> checkAsResource(job, whenEnded)));
    } else {
      checkAsResource(job, whenEnded);
    }
  }

  private void reportRemains(JobContainers.Remains remains) {
    if (remains.active().isEmpty()) {
      monitor.finishWithExitCode(OcfExitCode.GENERIC_ERROR, remains.reason());
    } else {
      reportCopy(remains.reason());
    }
  }

  private void reportCopy(String reason) {
    monitor.finishWithExitCode(isProbe() ? OcfExitCode.OK : OcfExitCode.GENERIC_ERROR, reason);
  }

  private void checkAsResource(JobState job, Runnable whenEnded) {
    if (!job.endsAsResource()) {
      whenEnded.run();
    } else {
      monitor.handleOnAgentThread(
          UmbrellaMembers.ofJob(monitor, job).findDoubt(),
          (doubt, cause) ->
              doubt.ifPresentOrElse(
                  reason -> monitor.finishWithExitCode(OcfExitCode.GENERIC_ERROR, reason),
                  whenEnded));
    }
  }

  private void observe(Consumer<Optional<JobState>> whenFound) {
    monitor.handleResponse(connection, TimerJob.of(monitor).observe(connection, timer), whenFound);
  }

  private boolean isProbe() {
    return monitor.call.interval().isZero();
  }
}
