package dev.drover.daemon.execution;

import dev.drover.controller.PairSlots;
import dev.drover.daemon.core.PauseDetector;
import dev.drover.fencing.CallPermit;
import dev.drover.fencing.LevelGate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Decides just before each call of a fencing device whether its request is still current. If this
 * daemon was paused since the request, the node may have returned, and the cancellation may be
 * lost. The request then fails, and is decided again. Thread-safe.
 *
 * <p>After a pause that is too short for that, a waiting call is only delayed. That gives the lost
 * node time to reconnect.
 */
final class FencingPermit {

  /** The time in which the messages of a pause have been handled. */
  private static final Duration CATCH_UP_TIME = Duration.ofSeconds(1);

  /** An overloaded daemon seems to be paused all the time, and must still fence. */
  static final int MAX_REJECTIONS = 3;

  /** The time after which the rejections for a node no longer count. */
  static final Duration REJECTION_EXPIRY = Duration.ofMinutes(5);

  private record Rejections(int count, Instant last) {}

  private final InstantSource monotonicClock;
  private final Map<String, Rejections> rejections = new HashMap<>();
  private final PauseDetector pauses;

  FencingPermit(InstantSource monotonicClock, PauseDetector pauses) {
    this.monotonicClock = monotonicClock;
    this.pauses = pauses;
  }

  /**
   * Returns the permit for the calls of one request.
   *
   * @param isDecidedHere whether no cancellation can be lost. After its first call, such a request
   *     is only delayed, because a new one would begin with the first level and its delay.
   * @param gate null if the levels pass none
   */
  CallPermit forRequest(
      String node,
      Instant arrival,
      boolean isDecidedHere,
      FencerPosition position,
      @Nullable LevelGate gate) {
    AtomicBoolean hasCalled = new AtomicBoolean();
    return new CallPermit() {
      @Override
      public boolean isOutdated() {
        // Slots are far apart, and their gate waits after a pause by itself.
        boolean isInSlot = gate != null && gate.replacesDelays();
        return !isInSlot && !(hasCalled.getAndSet(true) && isDecidedHere) && rejects(node, arrival);
      }

      @Override
      public Duration timeToCatchUp() {
        return pauses.timeToCatchUp();
      }

      @Override
      public Duration reconnectTime() {
        return position == FencerPosition.CONNECTED ? Duration.ZERO : PairSlots.RECONNECT_TIME;
      }

      @Override
      public boolean hasHeadStart() {
        return position == FencerPosition.ALONE_WITH_HEAD_START;
      }

      @Override
      public Optional<LevelGate> gate() {
        return Optional.ofNullable(gate);
      }
    };
  }

  /** Returns whether a request to fence a node, which arrived at the given time, is outdated. */
  synchronized boolean rejects(String node, Instant arrival) {
    Instant now = monotonicClock.instant();
    rejections.values().removeIf(each -> now.isAfter(each.last().plus(REJECTION_EXPIRY)));
    Rejections earlier = rejections.getOrDefault(node, new Rejections(0, now));
    if (!pauses.hadLongPauseSince(arrival.minus(CATCH_UP_TIME))
        || earlier.count() >= MAX_REJECTIONS) {
      return false;
    }
    rejections.put(node, new Rejections(earlier.count() + 1, now));
    return true;
  }
}
