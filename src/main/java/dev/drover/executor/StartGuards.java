package dev.drover.executor;

import dev.drover.model.AgentId;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Port: makes systemd refuse those starts of some units that do not come from Drover. */
@FunctionalInterface
public interface StartGuards {
  /**
   * Guards the units of these resources and no others, without blocking.
   *
   * @param resources the agents by the names of their resources
   * @param whenEnded receives the reason of a failure, on any thread; empty after a success
   */
  void replaceAll(Map<String, AgentId> resources, Consumer<Optional<String>> whenEnded);
}
