package dev.drover.executor.check;

import dev.drover.executor.ResourceAgent;
import dev.drover.executor.process.TaskTimer;
import dev.drover.model.config.CheckConfig;
import java.util.Optional;
import java.util.function.Consumer;

/** Port: what checks need of their node. All calls and callbacks are on the timer's thread. */
public interface CheckHost {
  TaskTimer timer();

  ResourceAgent.RunningCall read(String resource, CheckConfig check, Consumer<CheckReading> then);

  /** Sets a transient attribute of this node, and calls back when that has succeeded or failed. */
  void publish(String attribute, String value, Runnable then);

  /**
   * Asks for the values of an attribute on all other nodes; empty if the cluster does not answer.
   */
  void readOtherNodes(String attribute, Consumer<Optional<OtherNodes>> then);

  long currentTimeMillis();

  /** Writes a line to the journal of the node, if it has one. */
  default void log(String line) {}
}
