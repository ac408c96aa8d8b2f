package dev.drover.rules;

import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Ends the decisions of a thread while their rules run, because nobody waits for them any more. The
 * condition belongs to the thread, so that it also covers the decisions that an explanation or a
 * check repeats. It never changes the result of a decision that finishes.
 */
public final class Cancellation {
  private static final ThreadLocal<BooleanSupplier> CONDITION =
      ThreadLocal.withInitial(() -> () -> false);

  private Cancellation() {}

  /**
   * Runs a task on this thread.
   *
   * @param mustEnd is thread-safe, and stays true once it is
   * @throws CancellationException if it is true at the beginning, or while rules run
   */
  public static <T> T runUntil(BooleanSupplier mustEnd, Supplier<T> task) {
    if (mustEnd.getAsBoolean()) {
      throw new CancellationException();
    }
    BooleanSupplier outer = CONDITION.get();
    CONDITION.set(() -> mustEnd.getAsBoolean() || outer.getAsBoolean());
    try {
      return task.get();
    } finally {
      CONDITION.set(outer);
    }
  }

  /** Returns a task for another thread, which ends when this thread's decisions must. */
  public static <T> Supplier<T> passOn(Supplier<T> task) {
    BooleanSupplier mustEnd = CONDITION.get();
    return () -> runUntil(mustEnd, task);
  }

  /** Returns whether the work of this thread must end. */
  public static boolean isRequested() {
    return CONDITION.get().getAsBoolean();
  }
}
