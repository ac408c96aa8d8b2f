package dev.drover.daemon.idle;

import dev.drover.daemon.core.NodeEventLoop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Measures for how long the cluster has been quiet, as far as one node knows. Thread-safe. */
public final class ActivityMonitor {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private final InstantSource monotonicClock;
  private final AtomicLong eventCount = new AtomicLong();
  private volatile Instant quietSince;

  public ActivityMonitor(InstantSource monotonicClock) {
    this.monotonicClock = monotonicClock;
    this.quietSince = monotonicClock.instant();
  }

  /** Counts all time in which a condition holds as activity. It is checked on the event loop. */
  public void watch(NodeEventLoop loop, BooleanSupplier isBusy) {
    loop.repeat(
        POLL_INTERVAL,
        () -> {
          if (isBusy.getAsBoolean()) {
            noteActivity();
          }
        });
  }

  /** Notes an event that also occurs in a quiet cluster, such as a new value of a health check. */
  public void noteRoutineEvent() {
    eventCount.incrementAndGet();
  }

  /** Notes an event that ends the quiet time. */
  public void noteActivity() {
    quietSince = monotonicClock.instant();
    eventCount.incrementAndGet();
  }

  boolean isQuietFor(Duration time) {
    return !monotonicClock.instant().isBefore(quietSince.plus(time));
  }

  /** Returns a condition that holds from the next event of either kind. */
  public BooleanSupplier nextEvent() {
    long count = eventCount.get();
    return () -> eventCount.get() != count;
  }
}
