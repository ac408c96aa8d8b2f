package dev.drover.format;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for other threads. An interrupt ends the wait, and the thread stays interrupted. */
public final class Await {
  private Await() {}

  /** Returns whether the tasks of an executor that is shut down have ended in time. */
  public static boolean termination(ExecutorService executor, Duration timeout) {
    try {
      return executor.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Returns the result of a computation, or throws its unchecked exception. */
  public static <T> T result(Future<T> task, Duration timeout) throws TimeoutException {
    try {
      return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the process is exiting", e);
    }
  }

  /** Returns the response to a request. Every failure becomes an {@link IOException}. */
  public static <T> T response(Future<T> request, Duration timeout)
      throws IOException, TimeoutException {
    try {
      return request.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      String message = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
      throw cause instanceof IOException failure ? failure : new IOException(message, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
