package dev.drover.executor;

import dev.drover.model.status.OperationResult;
import java.util.function.UnaryOperator;

/** Port: runs health checks along with a recurring monitor, on the thread of the monitors. */
@FunctionalInterface
public interface MonitorChecks {
  Started NONE = new Started(result -> result, () -> {});

  /**
   * The running checks of one monitor.
   *
   * @param verdict turns the agent's result into that of the monitor
   */
  record Started(UnaryOperator<OperationResult> verdict, Runnable cancellation) {}

  /** Starts the checks of a monitor, which call back whenever their verdict changes. */
  Started startChecks(AgentCall monitor, Runnable onChange);
}
