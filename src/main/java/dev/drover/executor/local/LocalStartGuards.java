package dev.drover.executor.local;

import dev.drover.executor.StartGuards;
import dev.drover.executor.compose.ComposeAgent;
import dev.drover.executor.compose.ProjectPolicyRemover;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.systemd.GuardedContainers;
import dev.drover.executor.systemd.SystemdAgent;
import dev.drover.executor.systemd.UnitGuards;
import dev.drover.executor.systemd.UnitGuards.Guard;
import dev.drover.model.AgentId;
import dev.drover.model.guard.GuardedService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Guards the units and Compose projects of this machine. */
public final class LocalStartGuards implements StartGuards {
  private final LocalAgentRunner agents;
  private final UnitGuards unitGuards;
  private final ProjectPolicyRemover projectPolicies;
  private final ContainerWatch containers;
  private final Executor thread;

  /** Counts the calls of {@link #replaceAll}, whose rounds may end in another order. */
  private long latestRequest;

  /**
   * Creates an instance.
   *
   * @param thread runs one task at a time, and may block
   */
  public LocalStartGuards(LocalAgentRunner agents, ProgramRunner programs, Executor thread) {
    this.agents = agents;
    this.unitGuards = new UnitGuards(UnitGuards.FOLDER, programs);
    this.projectPolicies = new ProjectPolicyRemover(ComposeAgent.DEFAULT_FOLDERS, programs);
    this.containers = new ContainerWatch(projectPolicies, thread);
    this.thread = thread;
  }

  @Override
  public void replaceAll(
      Map<String, GuardedService> resources, Consumer<Optional<String>> whenEnded) {
    // The thread may be busy for long, and a permit must not follow the probe that takes it back.
    updateLentPermits(resources);
    thread.execute(() -> guard(resources, whenEnded));
  }

  private void updateLentPermits(Map<String, GuardedService> resources) {
    Map<String, Boolean> units = new TreeMap<>();
    for (GuardedService service : resources.values()) {
      agents
          .unitOf(service.agent())
          .ifPresent(unit -> units.merge(unit, service.isLeftToOperator(), Boolean::logicalAnd));
    }
    units.forEach(agents::leaveToOperator);
  }

  private void guard(Map<String, GuardedService> resources, Consumer<Optional<String>> whenEnded) {
    // Without systemd, nothing can start a unit.
    boolean hasSystemd = SystemdAgent.isAvailable();
    Map<String, Guard> units = hasSystemd ? unitsOf(resources) : Map.of();
    Optional<String> ofUnits = hasSystemd ? guardUnits(units) : Optional.empty();
    boolean hasProjects =
        resources.values().stream().anyMatch(each -> each.agent().isComposeProject());
    Supplier<CompletableFuture<GuardedContainers>> round =
        () -> guardContainers(resources, units.keySet());
    long number = ++latestRequest;
    containers.handleWith(round::get);
    var unused =
        round
            .get()
            .thenAcceptAsync(
                found -> {
                  if (number == latestRequest && !hasProjects && !found.areStarted()) {
                    containers.handleWith(null);
                  }
                  whenEnded.accept(ofUnits.or(found::danger));
                },
                thread);
  }

  private Map<String, Guard> unitsOf(Map<String, GuardedService> resources) {
    Map<String, Guard> units = new TreeMap<>();
    resources.forEach(
        (resource, service) ->
            agents
                .unitOf(service.agent())
                .ifPresent(
                    unit ->
                        units.merge(unit, new Guard(resource, service.guard()), Guard::stricter)));
    return units;
  }

  private CompletableFuture<GuardedContainers> guardContainers(
      Map<String, GuardedService> resources, Set<String> units) {
    Optional<String> ofProjects = guardProjects(resources);
    CompletableFuture<GuardedContainers> ofUnits = new CompletableFuture<>();
    agents.guardContainers(units, thread, ofUnits::complete);
    return ofUnits.thenApply(
        found -> new GuardedContainers(found.areStarted(), ofProjects.or(found::danger)));
  }

  private Optional<String> guardUnits(Map<String, Guard> units) {
    List<String> withStandingPermits =
        units.entrySet().stream()
            .filter(each -> !each.getValue().kind().isStrict())
            .map(Map.Entry::getKey)
            .toList();
    // If systemd does not answer, the guards still come first. A later call adds the permits.
    agents.permitRunning(withStandingPermits).exceptionally(unanswered -> null).join();
    try {
      unitGuards.replaceAll(units);
      return Optional.empty();
    } catch (IOException failure) {
      return Optional.of(String.valueOf(failure.getMessage()));
    }
  }

  private Optional<String> guardProjects(Map<String, GuardedService> resources) {
    List<String> dangers = new ArrayList<>();
    resources.values().stream()
        .map(GuardedService::agent)
        .filter(AgentId::isComposeProject)
        .forEach(project -> projectPolicies.remove(project.type()).ifPresent(dangers::add));
    return dangers.stream().findFirst();
  }
}
