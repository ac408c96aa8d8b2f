package dev.drover.daemon.execution;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.ResourceAgent.RunningCall;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The calls of agents that one operation makes one after the other. Thread-safe. */
final class CallSequence implements RunningCall {
  private final ResourceAgent agents;
  private @Nullable RunningCall current;
  private int runCount;
  private boolean cancelled;

  CallSequence(ResourceAgent agents) {
    this.agents = agents;
  }

  /** Starts the next call, and cancels it if the sequence was cancelled. */
  void start(AgentCall call, Consumer<AgentResult> then) {
    int number;
    synchronized (this) {
      number = ++runCount;
    }
    RunningCall running = agents.start(call, then);
    boolean isCancelled;
    synchronized (this) {
      // An agent that answers at once may already have caused the next call.
      if (number == runCount) {
        current = running;
      }
      isCancelled = cancelled;
    }
    if (isCancelled) {
      running.cancel();
    }
  }

  @Override
  public void cancel() {
    RunningCall running;
    synchronized (this) {
      cancelled = true;
      running = current;
    }
    if (running != null) {
      running.cancel();
    }
  }
}
