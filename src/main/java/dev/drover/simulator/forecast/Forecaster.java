package dev.drover.simulator.forecast;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.plan.TimedWaits;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.task.Task;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.exploration.DecisionCache;
import dev.drover.simulator.exploration.FaultCatalogue;
import dev.drover.simulator.exploration.FaultTable;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.QuorumRule;
import dev.drover.simulator.scenario.Scenario.Step;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Simulates single faults, each from the same state of a running cluster. The remaining nodes
 * always keep their quorum: the caller knows the real votes. It is not thread-safe.
 */
public final class Forecaster {
  /** A service that rules hold back for longer counts as down. */
  private static final Duration MAX_WAIT = Duration.ofMinutes(5);

  private static final int MAX_WAITS = 5;

  private final TransitionPlanner planner;
  private final Scenario start;
  private final int votes;
  private final FaultCatalogue catalogue;

  /**
   * Creates a forecaster.
   *
   * @param votes the number of members and witnesses with a vote
   */
  public Forecaster(TransitionPlanner planner, ClusterState state, Instant now, int votes) {
    this.planner = new DecisionCache(planner, state.configuration());
    this.votes = votes;
    start =
        new Scenario(
            "", "", state, QuorumRule.AS_REPORTED, now, List.of(), List.of(), Scenario.Origin.NONE);
    catalogue = new FaultCatalogue(state.configuration(), Map.of());
  }

  /** Returns the outermost resources, without fencing devices. */
  public List<ResourceConfig> services() {
    return FaultTable.findServices(start.cluster().configuration()).toList();
  }

  /** Returns the events by which a running primitive dies, and its monitor reports that at once. */
  public List<ScenarioEvent> failureOf(String primitive, String node) {
    return List.of(
        new AgentEvent.ServiceDies(primitive, node),
        new AgentEvent.OperationFails(
            primitive, Task.MONITOR.text(), node, OcfExitCode.NOT_RUNNING, 1, ""));
  }

  /**
   * Whether a primitive can fail alone. Connections, the checks of a node and the parts of a bundle
   * cannot.
   */
  public boolean canFail(String primitive) {
    return catalogue.canFail(primitive) && !catalogue.isFencingDevice(primitive);
  }

  /**
   * Lets events happen together, and continues until the cluster is idle and short waits are over.
   *
   * @param lostNodes the nodes whose services no client reaches afterwards
   */
  public Forecast run(List<ScenarioEvent> events, Collection<String> lostNodes) {
    ScenarioSimulator simulator = new ScenarioSimulator(planner, start);
    simulator.overrideVotes(votes);
    simulator.decideOnlyAtAwaitedBlocks();
    List<StepReport> steps = new ArrayList<>();
    steps.add(simulator.runUnchecked(new Step(null, events, List.of())));
    while (steps.size() <= MAX_WAITS) {
      Optional<Duration> wait = findWait(steps.get(steps.size() - 1));
      if (wait.isEmpty()) {
        break;
      }
      ScenarioEvent pause = new ScenarioEvent.TimePasses(wait.get());
      steps.add(simulator.runUnchecked(new Step(null, List.of(pause), List.of())));
    }
    return new Forecast(start.cluster(), steps, lostNodes, simulator.machines().answering());
  }

  private Optional<Duration> findWait(StepReport step) {
    Instant limit = start.startTime().plus(MAX_WAIT);
    return step.views().stream()
        .flatMap(view -> view.decision().executionPolicy().timedWaits().waits().stream())
        .map(TimedWaits.Wait::until)
        .filter(end -> end.isAfter(step.endTime()) && !end.isAfter(limit))
        .min(Comparator.naturalOrder())
        .map(end -> Duration.between(step.endTime(), end).plusSeconds(1));
  }
}
