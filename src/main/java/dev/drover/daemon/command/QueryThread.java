package dev.drover.daemon.command;

import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Answers one question after another outside the event loop, because a decision or search may take
 * seconds in a large cluster.
 */
final class QueryThread {
  private static final int MAX_WAITING = 100;

  private final NodeEventLoop loop;
  private final Executor thread;
  private final Semaphore capacity = new Semaphore(MAX_WAITING + 1);

  QueryThread(String name, NodeContext context) {
    this.loop = context.loop();
    this.thread = context.machine().newThread(name);
  }

  /**
   * Finds an answer.
   *
   * @param respond receives the answer, or what went wrong, on the event loop
   */
  void answer(Supplier<CommandResponse> query, Consumer<CommandResponse> respond) {
    compute(query, respond, respond);
  }

  /** Computes any result. Both consumers run on the event loop. */
  <T> void compute(Supplier<T> query, Consumer<T> onResult, Consumer<CommandResponse> onFailure) {
    if (!capacity.tryAcquire()) {
      onFailure.accept(CommandResponse.unavailable(MAX_WAITING + " queries are already pending"));
      return;
    }
    thread.execute(
        () -> {
          try {
            loop.execute(run(query, onResult, onFailure));
          } finally {
            capacity.release();
          }
        });
  }

  /** Runs a query, and returns the task that delivers its result. */
  private static <T> Runnable run(
      Supplier<T> query, Consumer<T> onResult, Consumer<CommandResponse> onFailure) {
    try {
      T result = query.get();
      return () -> onResult.accept(result);
    } catch (IllegalArgumentException invalid) {
      return () -> onFailure.accept(CommandResponse.invalid(String.valueOf(invalid.getMessage())));
    } catch (RuntimeException | StackOverflowError failed) {
      return () -> onFailure.accept(CommandResponse.unavailable("the query failed: " + failed));
    }
  }
}
