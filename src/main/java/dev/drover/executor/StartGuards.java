package dev.drover.executor;

import dev.drover.model.AgentId;
import dev.drover.model.guard.GuardedService;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Port: keeps this machine from starting some units and Compose projects by itself. */
@FunctionalInterface
public interface StartGuards {
  /**
   * Guards the services of these resources and no others, without blocking.
   *
   * @param resources the services by the names of their resources
   * @param unguarded the agents of other resources, whose units no timer may claim as its job
   * @param whenEnded receives the reason of a failure, on any thread; empty after a success
   */
  void replaceAll(
      Map<String, GuardedService> resources,
      List<AgentId> unguarded,
      Consumer<Optional<String>> whenEnded);
}
