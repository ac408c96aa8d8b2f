package dev.drover.executor.local;

import dev.drover.executor.AgentCall;
import dev.drover.executor.compose.ComposeAgent;
import dev.drover.executor.container.ProgramLaunch;
import dev.drover.executor.container.ServiceQueries;
import dev.drover.executor.systemd.SystemdAgent;
import dev.drover.model.AgentId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Passes each question to the agent of units or of Compose projects.
 *
 * @param unitOf returns the unit that an agent runs on this machine
 */
record LocalServiceQueries(
    SystemdAgent units, ComposeAgent projects, Function<AgentId, Optional<String>> unitOf)
    implements ServiceQueries {

  @Override
  public CompletableFuture<List<String>> findContainers(AgentCall call) {
    return call.agent().isComposeProject()
        ? projects.findContainers(call)
        : askUnit(call, List.of(), unit -> units.findContainers(call, unit));
  }

  @Override
  public CompletableFuture<List<ProgramLaunch>> findLaunches(AgentCall call) {
    return call.agent().isComposeProject()
        ? projects.findLaunches(call)
        : askUnit(call, List.of(), unit -> units.findLaunches(call, unit));
  }

  @Override
  public CompletableFuture<Optional<List<String>>> findRestartPolicies(AgentCall call) {
    return call.agent().isComposeProject()
        ? projects.findRestartPolicies(call)
        : askUnit(call, Optional.of(List.of()), unit -> units.findRestartPolicies(call, unit));
  }

  private <T> CompletableFuture<T> askUnit(
      AgentCall call, T withoutUnit, Function<String, CompletableFuture<T>> question) {
    return unitOf
        .apply(call.agent())
        .filter(unit -> SystemdAgent.isAvailable())
        .map(question)
        .orElseGet(() -> CompletableFuture.completedFuture(withoutUnit));
  }
}
