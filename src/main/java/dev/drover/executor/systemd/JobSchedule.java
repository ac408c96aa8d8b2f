package dev.drover.executor.systemd;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Divides the timeout of a timer's stop, so that the stop succeeds however long its job would run.
 *
 * @param stopAt the time after the beginning of the operation at which the job is stopped
 * @param killAt the time at which what is left of it is killed
 */
record JobSchedule(Duration stopAt, Duration killAt) {
  /** Lets systemd kill the job, and the operation see that. */
  private static final Duration MARGIN = Duration.ofSeconds(10);

  /**
   * Leaves the job the time that systemd allows its stop, but at most half of the timeout.
   *
   * @param mayWait whether the job may first try to finish
   */
  static JobSchedule of(Duration timeout, Duration stopTimeOfJob, boolean mayWait) {
    Duration forStop = Collections.min(List.of(stopTimeOfJob.plus(MARGIN), timeout.dividedBy(2)));
    Duration forKill = Collections.min(List.of(MARGIN.dividedBy(2), timeout.dividedBy(4)));
    return new JobSchedule(
        mayWait ? timeout.minus(forStop) : Duration.ZERO, timeout.minus(forKill));
  }

  /** Kills the clients of containers earlier, because their engine must then still stop these. */
  JobSchedule leavingTimeForEngine() {
    return new JobSchedule(stopAt, stopAt.plus(killAt).dividedBy(2));
  }
}
