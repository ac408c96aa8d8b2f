package dev.drover.executor.local;

import dev.drover.executor.StartGuards;
import dev.drover.executor.UnitName;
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
import java.util.stream.Collectors;

/** Guards the units and Compose projects of this machine. */
public final class LocalStartGuards implements StartGuards {
  private final LocalAgentRunner agents;
  private final UnitGuards unitGuards;
  private final ProjectPolicyRemover projectPolicies;
  private final ContainerWatch containers;
  private final Executor thread;

  /** Counts the requests, whose rounds may end in another order. */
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
    thread.execute(this::watchGuardedUnits);
  }

  /** A node that has no leader gets no request, but still has the guards of an earlier one. */
  private void watchGuardedUnits() {
    try {
      Set<String> units =
          SystemdAgent.isAvailable() ? Set.copyOf(unitGuards.listResources()) : Set.of();
      var unused = guardAndWatchContainers(Map.of(), units);
    } catch (IOException unreadable) {
      // The next request reports that.
    }
  }

  @Override
  public void replaceAll(
      Map<String, GuardedService> resources,
      List<AgentId> unguarded,
      Consumer<Optional<String>> whenEnded) {
    // The thread may be busy for long, and a permit must not follow the probe that takes it back.
    updateLentPermits(resources);
    thread.execute(() -> guard(resources, unguarded, whenEnded));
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

  private void guard(
      Map<String, GuardedService> resources,
      List<AgentId> unguarded,
      Consumer<Optional<String>> whenEnded) {
    // Without systemd, nothing can start a unit.
    boolean hasSystemd = SystemdAgent.isAvailable();
    Map<String, Guard> units = hasSystemd ? unitsOf(resources) : Map.of();
    Optional<String> ofUnits = hasSystemd ? guardUnits(units, unguarded) : Optional.empty();
    var unused =
        guardAndWatchContainers(resources, units.keySet())
            .thenAccept(found -> whenEnded.accept(ofUnits.or(found::danger)));
  }

  /** Runs a round now, and again after each change as long as any service has containers. */
  private CompletableFuture<GuardedContainers> guardAndWatchContainers(
      Map<String, GuardedService> resources, Set<String> units) {
    boolean hasProjects =
        resources.values().stream().anyMatch(each -> each.agent().isComposeProject());
    Supplier<CompletableFuture<GuardedContainers>> round = () -> guardContainers(resources, units);
    long number = ++latestRequest;
    containers.handleWith(() -> repeatAfterFailure(round));
    return round
        .get()
        .whenCompleteAsync(
            (found, failure) -> {
              if (number == latestRequest && !hasProjects && !found.areStarted()) {
                containers.handleWith(null);
              }
            },
            thread);
  }

  /** A query may time out on a busy machine, and the watch reports a change only once. */
  private CompletableFuture<?> repeatAfterFailure(
      Supplier<CompletableFuture<GuardedContainers>> round) {
    return round
        .get()
        .thenComposeAsync(
            found ->
                found.danger().isEmpty() ? CompletableFuture.completedFuture(found) : round.get(),
            thread);
  }

  private Map<String, Guard> unitsOf(Map<String, GuardedService> resources) {
    Map<String, Guard> units = new TreeMap<>();
    resources.forEach((resource, service) ->
        agents
            .unitOf(service.agent())
            .ifPresent(
                unit -> units.merge(unit, new Guard(resource, service.guard()), Guard::stricter)));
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

  private Optional<String> guardUnits(Map<String, Guard> units, List<AgentId> unguarded) {
    // Even under a strict guard, the standing permit of a timer admits its job.
    List<String> withStandingPermits =
        units.entrySet().stream()
            .filter(each -> !each.getValue().kind().isStrict() || UnitName.isTimer(each.getKey()))
            .map(Map.Entry::getKey)
            .toList();
    // If systemd does not answer, the guards still come first. A later call adds the permits.
    agents.permitRunning(withStandingPermits).exceptionally(unanswered -> null).join();
    Set<String> unguardedUnits =
        unguarded.stream()
            .flatMap(agent -> agents.unitOf(agent).stream())
            .collect(Collectors.toSet());
    try {
      unitGuards.replaceAll(units, unguardedUnits);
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
