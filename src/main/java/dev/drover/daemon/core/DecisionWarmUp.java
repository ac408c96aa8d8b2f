package dev.drover.daemon.core;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;

/**
 * Makes unused decisions about a lost member, so that the JVM has loaded and compiled the code
 * before the cluster's first emergency. On the event loop only.
 */
public final class DecisionWarmUp {
  /**
   * Determines how often to decide.
   *
   * @param count the number of decisions after which most of the code is compiled
   * @param interval the time between these decisions
   * @param laterInterval the time between all later decisions
   * @param maxDuration ends the first decisions early, because a slow one blocks the event loop;
   *     such code is compiled while it runs
   */
  public record Schedule(
      int count, Duration interval, Duration laterInterval, Duration maxDuration) {
    public static final Schedule DEFAULT =
        new Schedule(40, Duration.ofSeconds(1), Duration.ofMinutes(1), Duration.ofMillis(250));
  }

  private final NodeEventLoop loop;
  private final InstantSource clock;
  private final BooleanSupplier isLeader;
  private final BooleanSupplier isBusy;
  private final Runnable decide;
  private final Schedule schedule;
  private int remaining;
  private boolean isScheduled;

  /**
   * Creates a warm-up that has not started.
   *
   * @param clock a clock that never jumps
   * @param isLeader whether this member makes real decisions anyway
   * @param isBusy whether this member carries out a transition, which a warm-up would delay
   */
  public DecisionWarmUp(
      NodeEventLoop loop,
      InstantSource clock,
      BooleanSupplier isLeader,
      BooleanSupplier isBusy,
      Runnable decide,
      Schedule schedule) {
    this.loop = loop;
    this.clock = clock;
    this.isLeader = isLeader;
    this.isBusy = isBusy;
    this.decide = decide;
    this.schedule = schedule;
    this.remaining = schedule.count();
  }

  /**
   * Starts to decide. The first decisions are made even on a leader, because either of two members
   * may survive.
   */
  public void start() {
    loop.schedule(schedule.interval(), this::warmUp);
    loop.repeat(schedule.laterInterval(), this::decideUnlessLeader);
  }

  private void warmUp() {
    if (isBusy.getAsBoolean()) {
      loop.schedule(schedule.interval(), this::warmUp);
      return;
    }
    Instant startedAt = clock.instant();
    decide.run();
    remaining--;
    if (remaining > 0
        && Duration.between(startedAt, clock.instant()).compareTo(schedule.maxDuration()) < 0) {
      loop.schedule(schedule.interval(), this::warmUp);
    }
  }

  /** Schedules one decision after a change, however many changes follow. */
  public void scheduleOnce() {
    if (!isScheduled) {
      isScheduled = true;
      loop.schedule(
          schedule.interval(),
          () -> {
            isScheduled = false;
            decideUnlessLeader();
          });
    }
  }

  private void decideUnlessLeader() {
    if (!isLeader.getAsBoolean()) {
      decide.run();
    }
  }
}
