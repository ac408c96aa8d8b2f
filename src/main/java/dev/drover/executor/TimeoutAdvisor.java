package dev.drover.executor;

import dev.drover.model.AgentId;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Port: finds out how long an operation without a stated timeout may take on this machine. */
@FunctionalInterface
public interface TimeoutAdvisor {
  /** Knows nothing about the services, and so advises what is {@linkplain #assume assumed}. */
  TimeoutAdvisor ASSUMING =
      call -> CompletableFuture.completedFuture(assume(call.agent(), call.task()));

  /** Returns the advice within seconds, on any thread; zero if there is none. Never fails. */
  CompletableFuture<Duration> advise(AgentCall call);

  /**
   * Returns the time for a unit or project that cannot be asked, as in a simulation: the 90 s of
   * systemd, and a margin. Zero for other services, and for a monitor.
   */
  static Duration assume(AgentId agent, TaskName task) {
    boolean isJob = task == Task.START || task == Task.STOP || task == Task.RELOAD;
    return isJob && (agent.mayBeUnit() || agent.isComposeProject())
        ? Duration.ofSeconds(100)
        : Duration.ZERO;
  }
}
