package dev.drover.executor;

import dev.drover.executor.ResourceAgent.RunningCall;

/** Port: notices when a stopped systemd unit or Compose project starts. */
@FunctionalInterface
public interface UnitWatch {
  /** Notices nothing. */
  UnitWatch NONE = (call, whenStarted) -> () -> {};

  /**
   * Watches the unit of a resource until it starts, or the result is cancelled. Does nothing if the
   * resource is neither.
   *
   * @param call any operation of the resource
   * @param whenStarted runs at most once, on any thread; also if the unit is already active
   */
  RunningCall watch(AgentCall call, Runnable whenStarted);
}
