package dev.drover.scheduler.judge;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.InputException;
import dev.drover.model.Role;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.model.task.Task;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a generated cluster in Drover's simulator, from the text of a scenario file. It uses only
 * what release 0.4.0 has too, so that it also works with the classes of another checkout.
 */
final class DroverCluster implements SimulatedCluster {
  private static final Set<Task> ROLE_CHANGES =
      Set.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE);

  private final Scheduler scheduler;
  private final StringBuilder text;
  private @Nullable ScenarioSimulator simulator;
  private @Nullable Decided latest;

  private record Decided(ClusterState state, Instant time, ExecutableDecision decision) {}

  private DroverCluster(Scheduler scheduler, Cluster cluster) {
    this.scheduler = scheduler;
    text = new StringBuilder(ScenarioFile.head("generated", cluster));
  }

  static Function<Cluster, SimulatedCluster> withRules(Path rules) {
    Scheduler scheduler = SchedulerLoader.create(rules);
    return cluster -> new DroverCluster(scheduler, cluster);
  }

  @Override
  public Result run(Step step) {
    Scenario scenario = read(text.append(ScenarioFile.step(step)).toString());
    if (simulator == null) {
      simulator = new ScenarioSimulator(this::decide, scenario);
    }
    StepReport report = simulator.runUnchecked(scenario.steps().get(scenario.steps().size() - 1));
    Placement placement = Placement.EMPTY;
    for (var node : report.servicesAfter().entrySet()) {
      for (var service : node.getValue().entrySet()) {
        boolean isPromoted = service.getValue() == Role.PROMOTED;
        placement = placement.plus(service.getKey(), node.getKey(), isPromoted);
      }
    }
    List<String> actions =
        report.performedActions().stream()
            .filter(each -> each.action().kind() == ExecutorKind.RESOURCE)
            .filter(
                each -> ROLE_CHANGES.contains(each.action().task().known()) || isMigration(each))
            .map(DroverCluster::describe)
            .toList();
    return new Result(placement, actions, report.errors());
  }

  @Override
  public List<String> decideAgain() {
    Scenario.Step recheck =
        new Scenario.Step(null, List.of(new ScenarioEvent.ClusterRechecks()), List.of());
    return simulator.runUnchecked(recheck).performedActions().stream()
        .filter(each -> each.action().kind() != ExecutorKind.PSEUDO)
        .map(DroverCluster::describe)
        .toList();
  }

  /** Decisions are most of the cost, and the same state and time always give the same one. */
  private ExecutableDecision decide(ClusterState state, Instant now) {
    if (latest == null || !latest.time().equals(now) || !latest.state().equals(state)) {
      latest = new Decided(state, now, scheduler.decideWithAgentCalls(state, now));
    }
    return latest.decision();
  }

  private static boolean isMigration(PerformedAction performed) {
    return performed.action().task() == Task.MIGRATE_FROM;
  }

  private static String describe(PerformedAction performed) {
    String verb = isMigration(performed) ? "migrate" : performed.action().task().text();
    return "%s %s on %s".formatted(verb, performed.service(), performed.action().node());
  }

  private static Scenario read(String scenario) {
    try {
      return ScenarioReader.read(scenario, "generated", Path.of(""));
    } catch (InputException invalid) {
      throw new IllegalStateException("the generated scenario is invalid:\n" + scenario, invalid);
    }
  }
}
