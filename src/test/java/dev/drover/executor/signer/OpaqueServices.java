package dev.drover.executor.signer;

import dev.drover.executor.AgentCall;
import dev.drover.executor.container.ProgramLaunch;
import dev.drover.executor.container.ServiceQueries;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A machine without systemd and engines, whose services show nothing. */
public final class OpaqueServices implements ServiceQueries {
  @Override
  public CompletableFuture<List<String>> findContainers(AgentCall call) {
    return CompletableFuture.completedFuture(List.of());
  }

  @Override
  public CompletableFuture<List<ProgramLaunch>> findLaunches(AgentCall call) {
    return CompletableFuture.completedFuture(List.of());
  }

  @Override
  public CompletableFuture<Optional<List<String>>> findRestartPolicies(AgentCall call) {
    return CompletableFuture.completedFuture(Optional.empty());
  }
}
