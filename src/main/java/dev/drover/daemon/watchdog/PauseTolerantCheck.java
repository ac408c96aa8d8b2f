package dev.drover.daemon.watchdog;

import dev.drover.executor.process.TaskTimer;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Excuses one failed check of the daemon after a pause of the whole machine. If the clock jumps
 * over the pause, the daemon seems to have hung, and its watchdog would never be fed again. This
 * extends no lease. For one thread.
 */
final class PauseTolerantCheck implements BooleanSupplier {
  private final BooleanSupplier responds;
  private final Duration limit;
  private final TaskTimer timer;
  private Duration checkedAt;
  private boolean hasResponded = true;

  /**
   * Wraps a check.
   *
   * @param limit the time in which the daemon must respond; checks normally follow each other
   *     sooner
   */
  PauseTolerantCheck(BooleanSupplier responds, Duration limit, TaskTimer timer) {
    this.responds = responds;
    this.limit = limit;
    this.timer = timer;
    this.checkedAt = timer.now();
  }

  @Override
  public boolean getAsBoolean() {
    Duration now = timer.now();
    boolean isExcused = hasResponded && now.minus(checkedAt).compareTo(limit) >= 0;
    checkedAt = now;
    hasResponded = responds.getAsBoolean();
    return hasResponded || isExcused;
  }
}
