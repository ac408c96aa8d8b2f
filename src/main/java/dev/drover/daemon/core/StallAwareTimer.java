package dev.drover.daemon.core;

import dev.drover.executor.process.TaskTimer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;

/**
 * Ends delays and timeouts on the event loop. If the daemon has just stood still, the delay lasts a
 * little longer: the awaited node may have returned, or another member may lead by now.
 */
public final class StallAwareTimer implements TaskTimer {
  private static final Duration TICK = Duration.ofMillis(500);
  private static final Duration MIN_STALL = Duration.ofSeconds(1);

  /** The time in which a daemon reconnects, and learns of another leader. */
  private static final Duration CATCH_UP_TIME = Duration.ofSeconds(3);

  private final NodeEventLoop loop;
  private final InstantSource monotonicClock;

  public StallAwareTimer(NodeEventLoop loop, InstantSource monotonicClock) {
    this.loop = loop;
    this.monotonicClock = monotonicClock;
  }

  @Override
  public Duration now() {
    return Duration.between(Instant.EPOCH, monotonicClock.instant());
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
