package dev.drover.daemon.execution;

import dev.drover.fencing.CallPermit;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Decides just before each call of a fencing device whether its request is still current. If this
 * daemon was paused since the request, the node may have returned, and the cancellation may be
 * lost. The request then fails, and is decided again. Thread-safe.
 */
final class FencingPermit {

  private static final Duration MAX_PAUSE = Duration.ofSeconds(4);

  /** The time in which the messages of a pause have been handled. */
  private static final Duration CATCH_UP_TIME = Duration.ofSeconds(1);

  /** A longer time between two ticks is a stall, after which calls wait for a while. */
  private static final Duration MAX_TICK_INTERVAL = Duration.ofMillis(1500);

  /** The time in which a node that has returned during a stall connects again. */
  private static final Duration RECONNECT_TIME = Duration.ofSeconds(3);

  /** An overloaded daemon seems to be paused all the time, and must still fence. */
  static final int MAX_REJECTIONS = 3;

  /** The time after which the rejections for a node no longer count. */
  static final Duration REJECTION_EXPIRY = Duration.ofMinutes(5);

  private record Rejections(int count, Instant last) {}

  private final InstantSource monotonicClock;
  private final Map<String, Rejections> rejections = new HashMap<>();
  private @Nullable Instant lastTick;
  private Instant caughtUp = Instant.MIN;
  private Instant reconnected = Instant.MIN;

  FencingPermit(InstantSource monotonicClock) {
    this.monotonicClock = monotonicClock;
  }

  /** Notes that the event loop is running. Must be called every second. */
  synchronized void tick() {
    Instant now = monotonicClock.instant();
    if (isLate(now)) {
      caughtUp = now.plus(CATCH_UP_TIME);
    }
    reconnected = now.plus(timeToCatchUp());
    lastTick = now;
    rejections.values().removeIf(each -> now.isAfter(each.last().plus(REJECTION_EXPIRY)));
  }

  /** Returns how long a call should wait, because the event loop stalls or has just stalled. */
  synchronized Duration timeToCatchUp() {
    Instant now = monotonicClock.instant();
    if (lastTick != null && now.isAfter(lastTick.plus(MAX_TICK_INTERVAL))) {
      return RECONNECT_TIME;
    }
    return now.isBefore(reconnected) ? Duration.between(now, reconnected) : Duration.ZERO;
  }

  /**
   * Returns the permit for the calls of one request.
   *
   * @param isDecidedHere whether no cancellation can be lost. After its first call, such a request
   *     is only delayed, because a new one would begin with the first level and its delay.
   */
  CallPermit forRequest(String node, Instant arrival, boolean isDecidedHere) {
    AtomicBoolean hasCalled = new AtomicBoolean();
    return new CallPermit() {
      @Override
      public boolean isOutdated() {
        return !(hasCalled.getAndSet(true) && isDecidedHere) && rejects(node, arrival);
      }

      @Override
      public Duration timeToCatchUp() {
        return FencingPermit.this.timeToCatchUp();
      }
    };
  }

  /** Returns whether a request to fence a node, which arrived at the given time, is outdated. */
  synchronized boolean rejects(String node, Instant arrival) {
    Instant now = monotonicClock.instant();
    Rejections earlier = rejections.getOrDefault(node, new Rejections(0, now));
    if (!(arrival.isBefore(caughtUp) || isLate(now)) || earlier.count() >= MAX_REJECTIONS) {
      return false;
    }
    rejections.put(node, new Rejections(earlier.count() + 1, now));
    return true;
  }

  private boolean isLate(Instant now) {
    return lastTick != null && now.isAfter(lastTick.plus(MAX_PAUSE));
  }
}
