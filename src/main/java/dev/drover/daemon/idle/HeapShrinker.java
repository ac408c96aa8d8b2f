package dev.drover.daemon.idle;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Lets the heap grow while the cluster is active, and returns that memory once it is quiet. That
 * takes a full collection, so it is done seldom. On the event loop only.
 */
public final class HeapShrinker {

  public static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /** Longer than the warm-up and a prediction of the readiness usually take. */
  private static final Duration QUIET_TIME = Duration.ofSeconds(30);

  private static final Duration MIN_INTERVAL = Duration.ofMinutes(5);
  private static final long MIN_GROWTH_BYTES = 8 << 20;

  /** With more live data, the pause of a full collection could delay a heartbeat. */
  private static final long MAX_LIVE_BYTES = 100 << 20;

  private final Heap heap;
  private final ActivityMonitor activity;
  private final InstantSource monotonicClock;
  private boolean isGrowthAllowed = true;
  private long sizeAfterCollection;
  private Instant nextCollection = Instant.MIN;

  public HeapShrinker(Heap heap, ActivityMonitor activity, InstantSource monotonicClock) {
    this.heap = heap;
    this.activity = activity;
    this.monotonicClock = monotonicClock;
  }

  /** Adjusts the heap to the present activity. */
  public void check() {
    boolean isActive = !activity.isQuietFor(QUIET_TIME);
    if (isActive != isGrowthAllowed) {
      isGrowthAllowed = isActive;
      heap.allowGrowth(isActive);
    }
    Instant now = monotonicClock.instant();
    if (!isActive
        && !now.isBefore(nextCollection)
        && heap.size() >= sizeAfterCollection + MIN_GROWTH_BYTES
        && heap.liveBytes() <= MAX_LIVE_BYTES) {
      heap.collect();
      sizeAfterCollection = heap.size();
      nextCollection = now.plus(MIN_INTERVAL);
    }
  }
}
