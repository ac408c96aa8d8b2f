package dev.drover.daemon.command;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Answers one question after another outside the event loop, because a decision or search may take
 * seconds in a large cluster.
 */
public final class QueryThread {
  static final int MAX_WAITING = 100;

  static final CommandResponse TOO_MANY =
      CommandResponse.unavailable(MAX_WAITING + " queries are already pending");

  private final NodeEventLoop loop;
  private final DaemonLogger logger;
  private final Executor thread;
  private final Semaphore capacity = new Semaphore(MAX_WAITING + 1);

  public QueryThread(String name, NodeContext context) {
    this.loop = context.loop();
    this.logger = context.logger();
    this.thread = context.machine().newThread(name);
  }

  /**
   * Finds an answer.
   *
   * @param respond receives the answer, or what went wrong, on the event loop
   */
  public void answer(Supplier<CommandResponse> query, Consumer<CommandResponse> respond) {
    submit(query, respond, respond);
  }

  /**
   * Computes something that a command needs before it can continue.
   *
   * @param then receives the result, on the event loop; it must not change the leader's state,
   *     because the leader continues if it fails
   * @param onFailure receives what went wrong, on the event loop
   */
  public <T> void compute(
      Supplier<T> query, Consumer<T> then, Consumer<CommandResponse> onFailure) {
    submit(query, result -> passOn(result, then, onFailure), onFailure);
  }

  <T> void submit(Supplier<T> query, Consumer<T> then, Consumer<CommandResponse> onFailure) {
    if (!capacity.tryAcquire()) {
      onFailure.accept(TOO_MANY);
      return;
    }
    thread.execute(() -> {
      try {
        loop.execute(run(query, then, onFailure));
      } finally {
        capacity.release();
      }
    });
  }

  /** Runs a query, and returns what passes its outcome on. */
  private static <T> Runnable run(
      Supplier<T> query, Consumer<T> then, Consumer<CommandResponse> onFailure) {
    try {
      T result = query.get();
      return () -> then.accept(result);
    } catch (IllegalArgumentException invalid) {
      return () -> onFailure.accept(CommandResponse.invalid(String.valueOf(invalid.getMessage())));
    } catch (RuntimeException | StackOverflowError failed) {
      return () -> onFailure.accept(CommandResponse.unavailable("the query failed: " + failed));
    }
  }

  /** A command that fails here, and is repeated, must not end one daemon after the other. */
  public <T> void passOn(T result, Consumer<T> then, Consumer<CommandResponse> onFailure) {
    try {
      then.accept(result);
    } catch (IllegalArgumentException invalid) {
      onFailure.accept(CommandResponse.invalid(String.valueOf(invalid.getMessage())));
    } catch (RuntimeException failed) {
      logger.logInternalError(failed);
      onFailure.accept(CommandResponse.unavailable("the command failed: " + failed));
    }
  }
}
