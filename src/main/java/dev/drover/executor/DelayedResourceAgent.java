package dev.drover.executor;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Delays agent calls that have a start delay. */
public final class DelayedResourceAgent implements ResourceAgent {

  private final ResourceAgent delegate;

  /** Has exactly one thread; after its shutdown, no delayed call starts. */
  private final ScheduledExecutorService timerThread;

  public DelayedResourceAgent(ResourceAgent delegate, ScheduledExecutorService timerThread) {
    this.delegate = delegate;
    this.timerThread = timerThread;
  }

  @Override
  public RunningCall start(AgentCall call, Consumer<AgentResult> whenEnded) {
    if (call.startDelay().isZero()) {
      return delegate.start(call, whenEnded);
    }
    DelayedCall delayedCall = new DelayedCall(call, whenEnded);
    try {
      delayedCall.scheduledStart =
          timerThread.schedule(
              delayedCall::start, call.startDelay().toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException shutDown) {
      whenEnded.accept(AgentResult.cancelled(call, Duration.ZERO));
    }
    return delayedCall::cancel;
  }

  private final class DelayedCall {
    private final AgentCall call;
    private final Consumer<AgentResult> whenEnded;
    private @Nullable Future<?> scheduledStart;
    private @Nullable RunningCall runningCall;
    private boolean cancelled;

    private DelayedCall(AgentCall call, Consumer<AgentResult> whenEnded) {
      this.call = call;
      this.whenEnded = whenEnded;
    }

    private synchronized void start() {
      if (!cancelled) {
        runningCall = delegate.start(call.withoutStartDelay(), whenEnded);
      }
    }

    private void cancel() {
      RunningCall startedCall;
      synchronized (this) {
        if (cancelled) {
          return;
        }
        cancelled = true;
        startedCall = runningCall;
        if (scheduledStart != null) {
          scheduledStart.cancel(false);
        }
      }
      if (startedCall == null) {
        whenEnded.accept(AgentResult.cancelled(call, Duration.ZERO));
      } else {
        startedCall.cancel();
      }
    }
  }
}
