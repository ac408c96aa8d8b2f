package dev.drover.virtual;

import java.time.Duration;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/** Runs events one after the other in virtual time. The same seed gives the same order. */
public final class VirtualTime {
  private record Event(long nanos, long number, Runnable task) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      return nanos != other.nanos
          ? Long.compare(nanos, other.nanos)
          : Long.compare(number, other.number);
    }
  }

  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private final RandomGenerator random;
  private long nanos;
  private long eventCount;

  public VirtualTime(long seed) {
    random = new SplittableRandom(seed);
  }

  public RandomGenerator random() {
    return random;
  }

  /** Returns the time since the start. */
  public Duration now() {
    return Duration.ofNanos(nanos);
  }

  public long nanos() {
    return nanos;
  }

  /** Returns the milliseconds since the start. */
  public long millis() {
    return nanos / 1_000_000;
  }

  /** Returns a random duration in a range of milliseconds. */
  public Duration between(long minMillis, long maxMillis) {
    return Duration.ofNanos(random.nextLong(minMillis * 1_000_000, maxMillis * 1_000_000 + 1));
  }

  public boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  public void after(Duration delay, Runnable task) {
    afterNanos(delay.toNanos(), task);
  }

  void afterNanos(long delay, Runnable task) {
    events.add(new Event(nanos + Math.max(0, delay), eventCount++, task));
  }

  /** Runs a task at each interval, for ever. */
  public void every(Duration interval, Runnable task) {
    after(
        interval,
        () -> {
          task.run();
          every(interval, task);
        });
  }

  /** Lets time pass. */
  public void runFor(Duration duration) {
    var unused = runUntil(() -> false, duration);
  }

  /** Lets time pass until a condition holds, and returns whether it did within the limit. */
  public boolean runUntil(BooleanSupplier condition, Duration limit) {
    long end = nanos + limit.toNanos();
    while (!condition.getAsBoolean()) {
      Event next = events.peek();
      if (next == null || next.nanos > end) {
        nanos = end;
        return false;
      }
      events.remove();
      nanos = next.nanos;
      next.task.run();
    }
    return true;
  }
}
