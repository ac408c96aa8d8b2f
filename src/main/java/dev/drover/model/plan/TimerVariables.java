package dev.drover.model.plan;

import java.time.Duration;

/**
 * Names the meta variables by which a decision tells a node how to treat the job of a timer, which
 * is the unit that the timer starts. Without them, a stop waits for the job, and no run is made up.
 */
public final class TimerVariables {
  /** {@code true} in a stop that does not wait for a running job. */
  public static final String INTERRUPTS_JOB = "drover_interrupts_job";

  /** {@code true} in a start on a node whose own record of the last run is up to date. */
  public static final String CATCHES_UP = "drover_catches_up";

  /** The units that are resources of their own, as they are configured, with spaces between. */
  public static final String UNIT_RESOURCES = "drover_unit_resources";

  /** How long a stop without a stated timeout waits. A switchover has time left after it. */
  public static final Duration DEFAULT_WAIT = Duration.ofMinutes(5);

  private TimerVariables() {}
}
