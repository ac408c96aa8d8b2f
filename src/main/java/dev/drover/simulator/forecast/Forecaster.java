package dev.drover.simulator.forecast;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.PlannedChange;
import dev.drover.model.plan.TimedWaits;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.task.Task;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.exploration.DecisionCache;
import dev.drover.simulator.exploration.FaultCatalogue;
import dev.drover.simulator.exploration.FaultTable;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.QuorumRule;
import dev.drover.simulator.scenario.Scenario.Step;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import dev.drover.simulator.signer.HandoverRival;
import dev.drover.simulator.signer.HandoverRivals;
import dev.drover.simulator.signer.chain.HandoverPreview;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the real controller on simulated machines until it is idle, to predict a change or a fault.
 * Each forecast begins with the same state. The remaining nodes always keep their quorum: the
 * caller knows the real votes. It is not thread-safe.
 */
public final class Forecaster {
  /** A service that rules hold back for longer counts as down. */
  private static final Duration MAX_WAIT = Duration.ofMinutes(5);

  private static final int MAX_WAITS = 5;

  private final TransitionPlanner planner;
  private final HandoverRivals rivals;
  private final Scenario start;
  private final int votes;
  private final FaultCatalogue catalogue;
  private final Runnable check;

  /**
   * Creates a forecaster.
   *
   * @param votes the number of members and witnesses with a vote
   */
  public Forecaster(TransitionPlanner planner, ClusterState state, Instant now, int votes) {
    this(planner, state, now, votes, () -> {});
  }

  /** Creates a forecaster that calls a check before each action, which may end it by throwing. */
  public Forecaster(
      TransitionPlanner planner, ClusterState state, Instant now, int votes, Runnable check) {
    this.check = check;
    rivals = new HandoverRivals(new DecisionCache(planner, state.configuration()));
    this.planner = rivals::plan;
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
    ScenarioSimulator simulator = createSimulator();
    List<StepReport> steps = settle(simulator, events);
    findWaitForRetry(steps)
        .ifPresent(
            wait -> steps.addAll(settle(simulator, List.of(new ScenarioEvent.TimePasses(wait)))));
    return new Forecast(start.cluster(), steps, lostNodes, simulator.machines().answering());
  }

  /** Returns the time until the rules decide again, if that may bring a lost service back. */
  private Optional<Duration> findWaitForRetry(List<StepReport> steps) {
    StepReport last = steps.get(steps.size() - 1);
    boolean hasLostService =
        !primitivesIn(last.servicesAfter())
            .containsAll(primitivesIn(steps.get(0).servicesBefore()));
    if (!hasLostService || !last.errors().isEmpty()) {
      return Optional.empty();
    }
    return timeUntilFirst(
        lastDecisions(steps)
            .flatMap(each -> Stream.ofNullable(each.executionPolicy().timedWaits().nextDecision())),
        last);
  }

  private static Set<String> primitivesIn(Map<String, Map<String, Role>> servicesByMachine) {
    return servicesByMachine.values().stream()
        .flatMap(services -> services.keySet().stream())
        .map(InstanceName::primitiveOf)
        .collect(Collectors.toSet());
  }

  /** Returns the decision about the state with which each forecast begins. */
  public Decision presentDecision() {
    Instant now = start.startTime();
    return planner.plan(HandoverPreview.withRecords(start.cluster(), now), now).decision();
  }

  /** Predicts what follows when a command replaces the configuration. */
  public ChangeForecast afterChange(Configuration configuration) {
    return afterChange(new ClusterState(configuration, start.cluster().status()));
  }

  /** Predicts what follows when the cluster gets the configuration and tickets of a state. */
  public ChangeForecast afterChange(ClusterState changed) {
    Instant now = start.startTime();
    Decision before;
    ScenarioSimulator simulator;
    try {
      before = presentDecision();
      // A simulation cannot gain machines, as a cluster does with its first configuration.
      simulator =
          addsNodes(changed)
              ? new Forecaster(planner, changed, now, votes, check).createSimulator()
              : createSimulator();
      simulator.applyChange(changed);
    } catch (InvalidRulesException repairedByChange) {
      before = null;
      simulator = new Forecaster(planner, changed, now, votes, check).createSimulator();
    }
    List<StepReport> steps = settle(simulator, List.of());
    Forecast expected = toForecast(simulator, steps);
    endStalledHandovers(simulator, steps);
    Forecast complete = toForecast(simulator, steps);
    return new ChangeForecast(
        before,
        expected,
        complete,
        complete.explanation(),
        findRivals(expected),
        continueWithScores(simulator, complete));
  }

  /** Returns the other nodes to which the signers of one of this object's forecasts may go. */
  public List<HandoverRival> findRivals(Forecast forecast) {
    return rivals.findIn(forecast.decisions());
  }

  private List<PlannedChange> continueWithScores(ScenarioSimulator simulator, Forecast forecast) {
    AwaitedScores awaited = new AwaitedScores(forecast);
    List<ScenarioEvent> scores = awaited.assumeFirstScores();
    if (scores.isEmpty() || !forecast.hasSettled()) {
      return List.of();
    }
    Forecast scored = toForecast(simulator, settle(simulator, scores));
    if (!scored.hasSettled()
        || new AwaitedScores(scored).countPromoted() <= awaited.countPromoted()) {
      return List.of();
    }
    List<PlannedChange> further = new ArrayList<>(scored.changes());
    further.removeAll(forecast.changes());
    return further;
  }

  private boolean addsNodes(ClusterState changed) {
    return changed.configuration().nodes().stream()
        .anyMatch(node -> start.cluster().configuration().findNode(node.name()).isEmpty());
  }

  /** Predicts a change that is undone once it has been carried out, as in a restart. */
  public ChangeForecast afterUndoneChange(ClusterState changed) {
    return afterUndoneChanges(List.of(changed));
  }

  /** Does the same for several changes, each of which replaces the one before. */
  public ChangeForecast afterUndoneChanges(List<ClusterState> changes) {
    ScenarioSimulator simulator = createSimulator();
    List<StepReport> steps = new ArrayList<>();
    for (ClusterState changed : changes) {
      simulator.applyChange(changed);
      steps.addAll(settle(simulator, List.of()));
    }
    DecisionExplanation withChange = toForecast(simulator, steps).explanation();
    simulator.applyChange(start.cluster());
    steps.addAll(settle(simulator, List.of()));
    Forecast expected = toForecast(simulator, steps);
    endStalledHandovers(simulator, steps);
    Forecast complete = toForecast(simulator, steps);
    return new ChangeForecast(
        presentDecision(),
        expected,
        complete,
        withChange,
        findRivals(expected),
        continueWithScores(simulator, complete));
  }

  /** Predicts what the rules do if each fencing is confirmed and each awaited block arrives. */
  public Forecast withoutObstacles() {
    ScenarioSimulator simulator = createSimulator();
    List<StepReport> steps = settle(simulator, List.of());
    List<ScenarioEvent> confirmations =
        lastDecisions(steps)
            .flatMap(decision -> decision.transition().executedActions().stream())
            .filter(Forecast::isFencing)
            .flatMap(action -> Stream.ofNullable(action.node()))
            .<ScenarioEvent>map(NodeEvent.ConfirmedOff::new)
            .toList();
    if (!confirmations.isEmpty()) {
      steps.addAll(settle(simulator, confirmations));
    }
    endStalledHandovers(simulator, steps);
    return toForecast(simulator, steps);
  }

  /** Continues a forecast after the waits that were too long for it, by setting the clock. */
  public Forecast afterLongWaits(Forecast forecast) {
    Forecast latest = forecast;
    for (int i = 0; i < MAX_WAITS && !latest.remainingWaits().isEmpty(); i++) {
      Instant end =
          Collections.max(latest.remainingWaits().stream().map(TimedWaits.Wait::until).toList());
      latest =
          new Forecaster(planner, latest.finalState(), end.plusSeconds(1), votes, check)
              .withoutObstacles();
    }
    return latest;
  }

  private ScenarioSimulator createSimulator() {
    ScenarioSimulator simulator = new ScenarioSimulator(planner, start);
    simulator.overrideVotes(votes);
    simulator.decideOnlyAtAwaitedBlocks();
    simulator.observeActions((action, duration) -> {
      check.run();
      return Optional.empty();
    });
    return simulator;
  }

  private Forecast toForecast(ScenarioSimulator simulator, List<StepReport> steps) {
    return new Forecast(start.cluster(), steps, List.of(), simulator.machines().answering());
  }

  private List<StepReport> settle(ScenarioSimulator simulator, List<ScenarioEvent> events) {
    List<StepReport> steps = new ArrayList<>();
    steps.add(simulator.runUnchecked(new Step(null, events, List.of())));
    while (steps.size() <= MAX_WAITS) {
      StepReport last = steps.get(steps.size() - 1);
      Optional<Duration> wait = findWait(last);
      if (wait.isEmpty() || !last.errors().isEmpty()) {
        break;
      }
      ScenarioEvent pause = new ScenarioEvent.TimePasses(wait.get());
      steps.add(simulator.runUnchecked(new Step(null, List.of(pause), List.of())));
    }
    return steps;
  }

  private void endStalledHandovers(ScenarioSimulator simulator, List<StepReport> steps) {
    List<ScenarioEvent> ends =
        lastDecisions(steps)
            .flatMap(decision -> HandoverPreview.waitsOf(decision).stream())
            .filter(wait -> wait.endedAt() != null)
            .<ScenarioEvent>map(wait -> new ScenarioEvent.HandoverSkipped(wait.resource()))
            .toList();
    if (!ends.isEmpty()) {
      steps.addAll(settle(simulator, ends));
    }
  }

  private static Stream<Decision> lastDecisions(List<StepReport> steps) {
    return steps.get(steps.size() - 1).views().stream().map(PartitionView::decision);
  }

  private Optional<Duration> findWait(StepReport step) {
    return timeUntilFirst(
        step.views().stream()
            .flatMap(view -> view.decision().executionPolicy().timedWaits().waits().stream())
            .map(TimedWaits.Wait::until),
        step);
  }

  private Optional<Duration> timeUntilFirst(Stream<Instant> ends, StepReport step) {
    Instant limit = start.startTime().plus(MAX_WAIT);
    return ends.filter(end -> end.isAfter(step.endTime()) && !end.isAfter(limit))
        .min(Comparator.naturalOrder())
        .map(end -> Duration.between(step.endTime(), end).plusSeconds(1));
  }
}
