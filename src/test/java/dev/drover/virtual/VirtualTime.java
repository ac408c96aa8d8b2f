package dev.drover.virtual;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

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
  private final Map<List<String>, RandomStream> streams = new HashMap<>();
  private final long seed;
  private long nanos;
  private long eventCount;

  public VirtualTime(long seed) {
    this.seed = seed;
  }

  /**
   * Returns the stream with a key, such as {@code "disk", "n1"}. Each link, disk and agent has its
   * own, so that one more message does not change all later delays.
   */
  public RandomStream random(String... key) {
    return streams.computeIfAbsent(List.of(key), parts -> new RandomStream(seed, parts));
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
