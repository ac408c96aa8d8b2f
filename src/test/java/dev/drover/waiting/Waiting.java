package dev.drover.waiting;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Waits for conditions that other threads fulfil. */
public final class Waiting {
  /** Applies unless a test sets a limit. Awaitility's 10 seconds are too few on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private Waiting() {}

  /**
   * Waits for a condition. Uncaught exceptions of other threads are ignored, because they may
   * belong to another test.
   */
  public static ConditionFactory await() {
    return Awaitility.await().atMost(TIMEOUT).dontCatchUncaughtExceptions();
  }

  /** Waits for a condition with a description. */
  public static ConditionFactory await(String what) {
    return Awaitility.await(what).atMost(TIMEOUT).dontCatchUncaughtExceptions();
  }
}
