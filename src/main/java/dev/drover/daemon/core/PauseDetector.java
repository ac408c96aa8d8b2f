package dev.drover.daemon.core;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Notices when this daemon does not run, as in a suspended virtual machine or a long garbage
 * collection. Other nodes then seem silent, although they are well. Thread-safe.
 *
 * <p>Refusing calls of fencing devices is not enough: a node that is given up also loses its
 * watchdog lease, and without fencing its resources move at once. So the deadlines of other nodes
 * use {@link #runningTime}.
 */
public final class PauseDetector {
  /** Any further time between two ticks is a pause. */
  private static final Duration MAX_TICK_INTERVAL = Duration.ofMillis(1500);

  /** After a longer time between two ticks, messages may have been lost with their connections. */
  private static final Duration LONG_PAUSE = Duration.ofSeconds(4);

  /** The time in which other nodes connect again after a pause. */
  private static final Duration RECONNECT_TIME = Duration.ofSeconds(3);

  private final InstantSource monotonicClock;
  private @Nullable Instant lastTick;
  private Duration pausedTime = Duration.ZERO;
  private Instant reconnectedAt = Instant.MIN;
  private Instant endOfLongPause = Instant.MIN;

  public PauseDetector(InstantSource monotonicClock) {
    this.monotonicClock = monotonicClock;
  }

  /** Notes that the event loop is running. Must be called every second. */
  public synchronized void tick() {
    Instant now = monotonicClock.instant();
    pausedTime = pausedTime.plus(timeBeyond(MAX_TICK_INTERVAL, now));
    reconnectedAt =
        timeBeyond(MAX_TICK_INTERVAL, now).isZero() ? reconnectedAt : now.plus(RECONNECT_TIME);
    endOfLongPause = timeBeyond(LONG_PAUSE, now).isZero() ? endOfLongPause : now;
    lastTick = now;
  }

  /**
   * Returns the time of a clock that stands still during pauses. It advances with each tick, so an
   * overloaded daemon still reaches its deadlines.
   */
  public synchronized Instant runningTime() {
    Instant now = monotonicClock.instant();
    return now.minus(pausedTime).minus(timeBeyond(MAX_TICK_INTERVAL, now));
  }

  /** Returns how long other nodes may still need to connect again after a pause. */
  public synchronized Duration timeToCatchUp() {
    Instant now = monotonicClock.instant();
    if (!timeBeyond(MAX_TICK_INTERVAL, now).isZero()) {
      return RECONNECT_TIME;
    }
    return now.isBefore(reconnectedAt) ? Duration.between(now, reconnectedAt) : Duration.ZERO;
  }

  /** Returns whether a long pause continues, or has ended after a time of the monotonic clock. */
  public synchronized boolean hadLongPauseSince(Instant time) {
    return time.isBefore(endOfLongPause)
        || !timeBeyond(LONG_PAUSE, monotonicClock.instant()).isZero();
  }

  /** Returns by how much the time since the last tick exceeds a limit. */
  private Duration timeBeyond(Duration limit, Instant now) {
    Instant due = lastTick == null ? now : lastTick.plus(limit);
    return now.isAfter(due) ? Duration.between(due, now) : Duration.ZERO;
  }
}
