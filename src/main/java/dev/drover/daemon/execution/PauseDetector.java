package dev.drover.daemon.execution;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Detects that this daemon was paused between a fencing request and the call of its device. The
 * node may have returned meanwhile, and the cancellation may be lost. Thread-safe.
 */
final class PauseDetector {

  private static final Duration MAX_PAUSE = Duration.ofSeconds(4);

  /** The time in which the messages of a pause have been handled. */
  private static final Duration CATCH_UP_TIME = Duration.ofSeconds(1);

  /** An overloaded daemon seems to be paused all the time, and must still fence. */
  static final int MAX_REJECTIONS_IN_A_ROW = 3;

  private final InstantSource monotonicClock;
  private @Nullable Instant lastTick;
  private Instant caughtUp = Instant.MIN;
  private int rejections;

  PauseDetector(InstantSource monotonicClock) {
    this.monotonicClock = monotonicClock;
  }

  /** Notes that the event loop is running. Must be called every second. */
  synchronized void tick() {
    Instant now = monotonicClock.instant();
    if (isLate(now)) {
      caughtUp = now.plus(CATCH_UP_TIME);
    }
    lastTick = now;
  }

  /** Returns whether a request that arrived at the given time must be rejected. */
  synchronized boolean rejects(Instant arrival) {
    boolean wasPaused = arrival.isBefore(caughtUp) || isLate(monotonicClock.instant());
    if (!wasPaused || rejections >= MAX_REJECTIONS_IN_A_ROW) {
      return false;
    }
    rejections++;
    return true;
  }

  /** The same as {@link #rejects}, for the last check before a device is called. */
  synchronized boolean rejectsCall(Instant arrival) {
    boolean isRejected = rejects(arrival);
    if (!isRejected) {
      rejections = 0;
    }
    return isRejected;
  }

  private boolean isLate(Instant now) {
    return lastTick != null && now.isAfter(lastTick.plus(MAX_PAUSE));
  }
}
