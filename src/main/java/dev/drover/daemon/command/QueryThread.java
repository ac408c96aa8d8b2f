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
    if (!capacity.tryAcquire()) {
      respond.accept(CommandResponse.unavailable(MAX_WAITING + " queries are already pending"));
      return;
    }
    thread.execute(
        () -> {
          try {
            CommandResponse response = run(query);
            loop.execute(() -> respond.accept(response));
          } finally {
            capacity.release();
          }
        });
  }

  private static CommandResponse run(Supplier<CommandResponse> query) {
    try {
      return query.get();
    } catch (IllegalArgumentException invalid) {
      return CommandResponse.invalid(String.valueOf(invalid.getMessage()));
    } catch (RuntimeException | StackOverflowError failed) {
      return CommandResponse.unavailable("the query failed: " + failed);
    }
  }
}
