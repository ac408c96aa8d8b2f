package dev.drover.simulator;

import dev.drover.controller.TransitionPlanner;
import dev.drover.controller.transition.RecordedResourceNames;
import dev.drover.model.NodeKind;
import dev.drover.model.Role;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import dev.drover.simulator.StepReport.AppliedEvent;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.StepReport.ExpectationResult;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.cluster.MachineSnapshot;
import dev.drover.simulator.cluster.NetworkFaults;
import dev.drover.simulator.cluster.PairObstacle;
import dev.drover.simulator.cluster.Partition;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.SimulatedCheckRunner;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.cluster.SimulatedMachines.StateChange;
import dev.drover.simulator.cluster.SimulatedWorld;
import dev.drover.simulator.cluster.SimulationLog.LoggedDecision;
import dev.drover.simulator.cluster.StartedAction;
import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.Step;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.signer.ChainHistory;
import dev.drover.simulator.signer.chain.HandoverPreview;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Simulates a cluster through the steps of a scenario. The daemon's controller carries out the
 * decisions; machines, agents and fencing devices are simulated.
 */
public final class ScenarioSimulator {
  private final SimulatedMachines machines;
  private final SimulatedWorld world;
  private final EventApplier eventApplier;
  private final List<StepReport> earlierSteps = new ArrayList<>();
  private ChainHistory chainHistory;

  /**
   * Creates a simulated cluster in which all services run that the cluster state reports as
   * running.
   */
  public ScenarioSimulator(TransitionPlanner planner, Scenario scenario) {
    this(planner, scenario, true);
  }

  /** Creates a cluster that may lack worker nodes, so that any connection can get faults later. */
  ScenarioSimulator(TransitionPlanner planner, Scenario scenario, boolean allowsWorkers) {
    ClusterState cluster = HandoverPreview.withRecords(scenario.cluster(), scenario.startTime());
    Decision start = planner.plan(cluster, scenario.startTime()).decision();
    boolean hasWorkers = allowsWorkers && ConnectionModel.hasWorkerNodes(scenario, start);
    machines = new SimulatedMachines(scenario.startTime(), hasWorkers);
    startServices(start.assessment());
    world = new SimulatedWorld(planner, machines, cluster, scenario.quorumRule());
    eventApplier = new EventApplier(world);
    chainHistory = ChainHistory.startingWith(world.chains(), machines);
  }

  private void startServices(ClusterAssessment assessment) {
    for (NodeAssessment node : assessment.nodes()) {
      if (node.kind() == NodeKind.MEMBER) {
        machines.addMember(node.name());
        if (node.online() || node.pending()) {
          machines.boot(node.name(), node.name() + " is up");
        }
        if (node.pending()) {
          machines.stopAnswering(node.name(), node.name() + " has not joined yet");
        }
      }
    }
    RecordedResourceNames names = new RecordedResourceNames(assessment);
    assessment.primitives().forEach(resource -> startServices(names, resource));
    machines.takeStateChanges();
  }

  private void startServices(RecordedResourceNames names, ResourceAssessment resource) {
    resource
        .roles()
        .forEach((node, role) -> {
          String service = names.agentName(resource.id());
          machines.setRole(node, service, role, service + " runs on " + node, false);
        });
  }

  /** Simulates all steps of a scenario. */
  public static List<StepReport> run(TransitionPlanner planner, Scenario scenario) {
    ScenarioSimulator simulator = new ScenarioSimulator(planner, scenario);
    List<StepReport> reports = new ArrayList<>();
    for (Step step : scenario.steps()) {
      reports.add(simulator.run(step, scenario.permanentExpectations()));
    }
    return List.copyOf(reports);
  }

  /**
   * Applies the events of a step, waits until the cluster is idle, and checks the expectations.
   *
   * @param additionalExpectations expectations that are checked in addition to those of the step
   */
  public StepReport run(Step step, List<Expectation> additionalExpectations) {
    StepReport unchecked = runUnchecked(step);
    ExpectationChecker checker = new ExpectationChecker(unchecked, earlierSteps);
    List<ExpectationResult> expectationResults =
        Stream.concat(step.expectations().stream(), additionalExpectations.stream())
            .map(checker::check)
            .toList();
    earlierSteps.add(unchecked);
    return new StepReport(
        step,
        unchecked.startTime(),
        unchecked.endTime(),
        unchecked.appliedEvents(),
        unchecked.configuration(),
        unchecked.rounds(),
        unchecked.views(),
        unchecked.stateChanges(),
        unchecked.servicesBefore(),
        unchecked.servicesAfter(),
        expectationResults,
        SafetyChecks.findViolations(unchecked),
        unchecked.errors(),
        unchecked.notes(),
        unchecked.chainHistory(),
        unchecked.trace());
  }

  /** Applies the events of a step, and waits until the cluster is idle. Nothing is checked. */
  public StepReport runUnchecked(Step step) {
    Instant startTime = machines.clock();
    Map<String, Map<String, Role>> servicesBefore = machines.runningServices();
    return createReport(step, startTime, eventApplier.runStep(step.events()), servicesBefore);
  }

  /** Replaces the configuration and the tickets, as a command does. */
  public void applyChange(ClusterState changed) {
    world.replaceConfiguration(changed.configuration());
    for (TicketState ticket : changed.status().tickets()) {
      world.membership().updateStatus(status -> status.updateTicket(ticket.id(), old -> ticket));
    }
  }

  /** Returns the present state of the machines. */
  public MachineSnapshot machines() {
    return machines.snapshot();
  }

  /** Returns the services that have a running recurring monitor, by node. */
  public Map<String, Set<String>> monitoredServices() {
    return world.monitors().monitoredServices();
  }

  /** Describes the failures that will affect later actions, in a fixed order. */
  public List<String> activeFaults() {
    return Stream.of(
            world.faults().describe(),
            world.checks().describeResults(),
            new NetworkFaults(world).describe(),
            world.chainEvents().stream().map(ChainEvent::description).toList())
        .flatMap(List::stream)
        .toList();
  }

  /** Returns the health checks of all services that are monitored. */
  public List<SimulatedCheckRunner.ActiveCheck> activeChecks() {
    return world.checks().activeChecks();
  }

  /** Returns why a member of a pair waits for an operator; empty if none does. */
  public Optional<PairObstacle> pairWait() {
    return world.pair().findWait();
  }

  /**
   * Returns where a pair would have waited since the last call, although the simulation has
   * continued, because it does not know whether there is a witness.
   */
  public List<PairObstacle> takeIgnoredPairObstacles() {
    return world.pair().takeIgnored();
  }

  /** Returns when a monitor next fails or changes an attribute; empty if none does until a time. */
  public Optional<Instant> nextMonitorChange(Instant until) {
    return world.monitors().nextChangeTime(until);
  }

  /** Returns when the watchdogs will have reset all members that have no majority. */
  public Optional<Instant> lastResetTime() {
    return world.membership().partitions().stream()
        .flatMap(each -> each.leader().resetTimes())
        .max(Comparator.naturalOrder());
  }

  /** Sets the number of votes on which the use of watchdogs depends. */
  public void overrideVotes(int votes) {
    world.quorum().overrideVotes(votes);
  }

  /** Saves time: while a signer waits, earlier blocks than the awaited one cause no decision. */
  public void decideOnlyAtAwaitedBlocks() {
    world.handovers().decideOnlyAtAwaitedBlocks();
  }

  /** Sets what learns of each action that starts from now on. */
  public void observeActions(ActionObserver observer) {
    eventApplier.observeActions(observer);
  }

  /** Sets what chooses an event to happen during each action that starts from now on. */
  void interruptActions(Function<StartedAction, Optional<ScenarioEvent>> choice) {
    eventApplier.interruptActions(choice);
  }

  /** Ends the retry delay of each fencing that has failed, and changes nothing else. */
  void retryFencingNow() {
    world.membership().partitions().forEach(each -> each.leader().retryFencingNow());
  }

  private StepReport createReport(
      Step step,
      Instant startTime,
      List<AppliedEvent> appliedEvents,
      Map<String, Map<String, Role>> servicesBefore) {
    List<PartitionView> views =
        world.membership().partitions().stream().map(this::createView).toList();
    List<StateChange> stateChanges = machines.takeStateChanges();
    List<DecisionRound> rounds =
        world.log().takeDecisions().stream().map(ScenarioSimulator::createRound).toList();
    List<PerformedAction> actions =
        rounds.stream().flatMap(round -> round.performedActions().stream()).toList();
    chainHistory = chainHistory.plus(world.chains(), stateChanges, actions);
    return new StepReport(
        step,
        startTime,
        machines.clock(),
        appliedEvents,
        world.configuration(),
        rounds,
        views,
        stateChanges,
        servicesBefore,
        machines.runningServices(),
        List.of(),
        List.of(),
        world.log().takeErrors(),
        world.log().takeNotes(),
        chainHistory,
        new StepTrace(
            world.faults().log().faults(),
            world.log().takeFencings(),
            world.pair().ignoredObstacles(),
            machines.hasWorkerNodes()));
  }

  private static DecisionRound createRound(LoggedDecision logged) {
    boolean didAnything =
        logged.performedActions().stream()
            .anyMatch(performed -> performed.action().kind() != ExecutorKind.PSEUDO);
    // A partition that is fenced while it waits to fence the other has decided something, too.
    didAnything |=
        logged.decision().decision().transition().executedActions().stream()
            .anyMatch(action -> action.kind() == ExecutorKind.FENCE);
    return new DecisionRound(
        logged.members(),
        logged.time(),
        logged.decision().decision(),
        logged.decision().configuredOrders(),
        logged.decision().looseGroups(),
        didAnything ? List.copyOf(logged.performedActions()) : List.of());
  }

  private PartitionView createView(Partition partition) {
    Decision decision = partition.leader().currentDecision();
    Decision explained =
        world
            .pair()
            .findWait(partition)
            .map(wait ->
                decision.withExplanation(
                    new WaitingPairExplanation(
                        decision.explanation(),
                        decision.assessment(),
                        wait,
                        world.pair().partnerOf(partition.members().get(0)),
                        partition.state().status().memory())))
            .orElse(decision);
    return new PartitionView(partition.members(), partition.state(), explained);
  }
}
