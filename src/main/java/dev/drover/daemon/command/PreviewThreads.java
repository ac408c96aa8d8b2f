package dev.drover.daemon.command;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.rules.Cancellation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs previews until their {@link PreviewLimit}. A command continues at its limit even if its
 * preview still waits or computes, and it ends without a response if its client has left. On the
 * event loop only.
 */
public final class PreviewThreads {
  private final NodeEventLoop loop;
  private final QueryThread firstThread;
  private final Deque<QueryThread> idle;
  private final Deque<Preview<?>> waiting = new ArrayDeque<>();

  private PreviewThreads(NodeContext context, List<String> names) {
    loop = context.loop();
    idle = new ArrayDeque<>(names.stream().map(name -> new QueryThread(name, context)).toList());
    firstThread = idle.element();
  }

  /** Creates two threads, so that one long preview holds up no other. More could fill the heap. */
  public static PreviewThreads withSpare(String name, NodeContext context) {
    return new PreviewThreads(context, List.of(name, name + "-spare"));
  }

  /** Creates one thread, for previews that need too much memory to run side by side. */
  public static PreviewThreads single(String name, NodeContext context) {
    return new PreviewThreads(context, List.of(name));
  }

  /**
   * Finds an answer, as {@link QueryThread#answer} does.
   *
   * @param late the answer if the time is up
   */
  public void answer(
      PreviewLimit limit,
      Supplier<CommandResponse> query,
      CommandResponse late,
      Consumer<CommandResponse> respond) {
    submit(new Preview<>(limit, query, late, respond, respond));
  }

  /**
   * Computes something that a command needs, as {@link QueryThread#compute} does.
   *
   * @param late the result if the time is up
   */
  public <T> void compute(
      PreviewLimit limit,
      Supplier<T> query,
      T late,
      Consumer<T> then,
      Consumer<CommandResponse> onFailure) {
    submit(new Preview<>(limit, query, late, result -> passOn(result, then, onFailure), onFailure));
  }

  /** Continues a command, as {@link QueryThread#passOn} does. */
  public <T> void passOn(T result, Consumer<T> then, Consumer<CommandResponse> onFailure) {
    firstThread.passOn(result, then, onFailure);
  }

  private void submit(Preview<?> preview) {
    waiting.removeIf(each -> each.limit.hasClientLeft());
    if (waiting.size() >= QueryThread.MAX_WAITING) {
      preview.onFailure.accept(QueryThread.TOO_MANY);
      return;
    }
    waiting.add(preview);
    loop.schedule(preview.limit.duration(), preview::expire);
    startNext();
  }

  private void startNext() {
    if (!waiting.isEmpty() && !idle.isEmpty()) {
      waiting.remove().start(idle.pop());
    }
  }

  private final class Preview<T> {
    private final PreviewLimit limit;
    private final Supplier<T> query;
    private final T late;
    private final Consumer<T> then;
    private final Consumer<CommandResponse> onFailure;
    private boolean hasEnded;

    Preview(
        PreviewLimit limit,
        Supplier<T> query,
        T late,
        Consumer<T> then,
        Consumer<CommandResponse> onFailure) {
      this.limit = limit;
      this.query = query;
      this.late = late;
      this.then = then;
      this.onFailure = onFailure;
    }

    void start(QueryThread thread) {
      thread.submit(
          this::run,
          result -> finish(thread, () -> then.accept(result)),
          failure -> finish(thread, () -> onFailure.accept(failure)));
    }

    private T run() {
      try {
        return Cancellation.runUntil(limit::isReached, query);
      } catch (CancellationException limitReached) {
        return late;
      }
    }

    private void finish(QueryThread thread, Runnable outcome) {
      idle.push(thread);
      startNext();
      end(outcome);
    }

    void expire() {
      waiting.remove(this);
      end(() -> then.accept(late));
    }

    /** A command whose preview was abandoned must not continue as if it had been checked. */
    private void end(Runnable outcome) {
      if (!hasEnded && !limit.hasClientLeft()) {
        hasEnded = true;
        outcome.run();
      }
    }
  }
}
