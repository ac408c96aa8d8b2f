package dev.drover.change;

import java.io.InterruptedIOException;
import java.time.Duration;

/** Waits between the questions that a command repeats. */
public final class Polling {
  private static final Duration INTERVAL = Duration.ofMillis(500);

  /** What a command waits for. */
  @FunctionalInterface
  public interface Condition<E extends Exception> {
    boolean isMet() throws E;
  }

  private Polling() {}

  /** Waits until a condition is met, and returns false if that takes too long. */
  public static <E extends Exception> boolean await(Duration timeout, Condition<E> condition)
      throws E, InterruptedIOException {
    long end = System.nanoTime() + timeout.toNanos();
    while (!condition.isMet()) {
      if (System.nanoTime() - end > 0) {
        return false;
      }
      pause(INTERVAL);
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
