package dev.drover.executor.container;

import dev.drover.executor.AgentCall;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Port: asks about the unit or Compose project of a call, and changes nothing. Each answer arrives
 * in a limited time, and is empty if it is unknown.
 */
public interface ServiceQueries {
  /** Returns the full ids of its containers. */
  CompletableFuture<List<String>> findContainers(AgentCall call);

  /** Returns the programs that its start runs. */
  CompletableFuture<List<ProgramLaunch>> findLaunches(AgentCall call);

  /** Describes each restart policy that its Compose files give to the services that it starts. */
  CompletableFuture<Optional<List<String>>> findRestartPolicies(AgentCall call);
}
