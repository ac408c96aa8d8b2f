package dev.drover.daemon.execution;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.executor.process.TaskTimer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Ends the delays and waits of fencing on the event loop. If the daemon has just stood still, the
 * delay lasts a little longer: the target may have returned, or another member may lead by now.
 */
final class StallAwareTimer implements TaskTimer {
  private static final Duration TICK = Duration.ofMillis(500);
  private static final Duration MIN_STALL = Duration.ofSeconds(1);

  /** The time in which a daemon reconnects, and learns of another leader. */
  private static final Duration CATCH_UP_TIME = Duration.ofSeconds(3);

  private final NodeEventLoop loop;
  private final TaskTimer clock;

  StallAwareTimer(NodeContext context, TaskTimer clock) {
    this.loop = context.loop();
    this.clock = clock;
  }

  @Override
  public Duration now() {
    return clock.now();
  }

  @Override
  public void schedule(Duration delay, Runnable task) {
    Duration end = now().plus(delay);
    waitUntil(end, end, task);
  }

  private void waitUntil(Duration plannedEnd, Duration end, Runnable task) {
    Duration start = now();
    Duration pause = Collections.min(List.of(TICK, end.minus(start)));
    Duration due = start.plus(pause);
    loop.schedule(
        pause,
        () -> {
          // Only stalls that began during the delay count, so that a busy machine still fences.
          boolean hasStalled =
              now().minus(due).compareTo(MIN_STALL) >= 0 && due.compareTo(plannedEnd) <= 0;
          Duration nextEnd =
              hasStalled ? Collections.max(List.of(end, now().plus(CATCH_UP_TIME))) : end;
          if (nextEnd.minus(now()).toMillis() <= 0) {
            task.run();
          } else {
            waitUntil(plannedEnd, nextEnd, task);
          }
        });
  }
}
