package dev.drover.executor.local;

import dev.drover.executor.StartGuards;
import dev.drover.executor.compose.ComposeAgent;
import dev.drover.executor.compose.ProjectPolicyRemover;
import dev.drover.executor.process.ProgramRunner;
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
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Guards the units and Compose projects of this machine. */
public final class LocalStartGuards implements StartGuards {
  private final LocalAgentRunner agents;
  private final UnitGuards unitGuards;
  private final ProjectPolicyRemover projectPolicies;
  private final Executor thread;

  /**
   * Creates an instance.
   *
   * @param thread runs one task at a time, and may block
   */
  public LocalStartGuards(LocalAgentRunner agents, ProgramRunner programs, Executor thread) {
    this.agents = agents;
    this.unitGuards = new UnitGuards(UnitGuards.FOLDER, programs);
    this.projectPolicies = new ProjectPolicyRemover(ComposeAgent.DEFAULT_FOLDERS, programs);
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
    if (!SystemdAgent.isAvailable()) {
      whenEnded.accept(guardProjects(resources));
      return;
    }
    Map<String, Guard> units = new TreeMap<>();
    resources.forEach(
        (resource, service) ->
            agents
                .unitOf(service.agent())
                .ifPresent(
                    unit ->
                        units.merge(unit, new Guard(resource, service.guard()), Guard::stricter)));
    Optional<String> ofUnits = guardUnits(units);
    Optional<String> ofProjects = guardProjects(resources);
    agents.guardContainers(
        units.keySet(),
        thread,
        ofContainers -> whenEnded.accept(ofUnits.or(() -> ofProjects).or(() -> ofContainers)));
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
