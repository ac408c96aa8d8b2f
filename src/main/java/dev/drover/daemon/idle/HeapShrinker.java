package dev.drover.daemon.idle;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Returns the memory by which the heap has grown, once the cluster is quiet. On the event loop
 * only.
 */
public final class HeapShrinker {

  public static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /** Longer than the warm-up and a prediction of the readiness usually take. */
  private static final Duration QUIET_TIME = Duration.ofSeconds(30);

  private static final Duration MIN_INTERVAL = Duration.ofSeconds(30);
  private static final long MIN_CHANGE_BYTES = 8 << 20;

  private final Heap heap;
  private final ActivityMonitor activity;
  private final InstantSource monotonicClock;
  private long sizeBeforeCollection;
  private boolean hasSizeChanged;
  private Instant nextCollection = Instant.MIN;

  public HeapShrinker(Heap heap, ActivityMonitor activity, InstantSource monotonicClock) {
    this.heap = heap;
    this.activity = activity;
    this.monotonicClock = monotonicClock;
  }

  /**
   * Requests a collection if the heap has grown. If the heap then shrinks, another one follows,
   * because each collection frees only a part of the old generation's garbage.
   */
  public void check() {
    long size = heap.size();
    hasSizeChanged |= Math.abs(size - sizeBeforeCollection) >= MIN_CHANGE_BYTES;
    Instant now = monotonicClock.instant();
    if (hasSizeChanged && activity.isQuietFor(QUIET_TIME) && !now.isBefore(nextCollection)) {
      hasSizeChanged = false;
      sizeBeforeCollection = size;
      nextCollection = now.plus(MIN_INTERVAL);
      heap.beginCollection();
    }
  }
}
