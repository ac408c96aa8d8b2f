package dev.drover.change;

import java.io.InterruptedIOException;
import java.time.Duration;

/** Waits between the questions that a command repeats. */
public final class Polling {
  static final Duration INTERVAL = Duration.ofMillis(500);

  public static final Timer REAL_TIME =
      new Timer() {
        @Override
        public long nanoTime() {
          return System.nanoTime();
        }

        @Override
        public void pause(Duration time) throws InterruptedIOException {
          Polling.pause(time);
        }
      };

  /** What a command waits for. */
  @FunctionalInterface
  public interface Condition<E extends Exception> {
    boolean isMet() throws E;
  }

  /** Port: measures time, and lets it pass. */
  public interface Timer {
    /** Returns the nanoseconds since an arbitrary origin. */
    long nanoTime();

    void pause(Duration time) throws InterruptedIOException;
  }

  private Polling() {}

  /** Waits until a condition is met, and returns false if that takes too long. */
  public static <E extends Exception> boolean await(Duration timeout, Condition<E> condition)
      throws E, InterruptedIOException {
    return await(REAL_TIME, timeout, condition);
  }

  /** Waits in the same way with a given timer. */
  public static <E extends Exception> boolean await(
      Timer timer, Duration timeout, Condition<E> condition) throws E, InterruptedIOException {
    long end = timer.nanoTime() + timeout.toNanos();
    while (!condition.isMet()) {
      if (timer.nanoTime() - end > 0) {
        return false;
      }
      timer.pause(INTERVAL);
    }
    return true;
  }

  public static void pause(Duration time) throws InterruptedIOException {
    try {
      Thread.sleep(time.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }
}
