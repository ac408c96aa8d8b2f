package dev.drover.simulator;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.transition.FencingEffects;
import dev.drover.controller.transition.RequestedFencing;
import dev.drover.controller.transition.ResourceCleanup;
import dev.drover.model.DurationFormat;
import dev.drover.model.Role;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import dev.drover.model.status.ResourceHistory;
import dev.drover.protocol.NameCheck;
import dev.drover.simulator.StepReport.AppliedEvent;
import dev.drover.simulator.cluster.DetectionDelay;
import dev.drover.simulator.cluster.InjectedFaults;
import dev.drover.simulator.cluster.NetworkFaults;
import dev.drover.simulator.cluster.Partition;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.cluster.SimulatedHandovers;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.cluster.SimulatedMembership;
import dev.drover.simulator.cluster.SimulatedMonitors;
import dev.drover.simulator.cluster.SimulatedWorld;
import dev.drover.simulator.cluster.StartedAction;
import dev.drover.simulator.cluster.StatedExaminations;
import dev.drover.simulator.fencing.SimulatedDevices.Health;
import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.ConfigurationChange;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies scenario events to the simulated machines, and to what each partition knows of them. */
final class EventApplier {
  private final SimulatedWorld world;
  private final SimulatedMachines machines;
  private final SimulatedMembership membership;
  private final InjectedFaults faults;
  private final SimulatedMonitors monitors;
  private final PendingInterruptions interruptions;
  private final SimulatedHandovers handovers;
  private final SimulatedSwitchovers switchovers;
  private final NetworkFaults network;
  private final List<AppliedEvent> appliedEvents = new ArrayList<>();

  EventApplier(SimulatedWorld world) {
    this.world = world;
    this.machines = world.machines();
    this.membership = world.membership();
    this.faults = world.faults();
    this.monitors = world.monitors();
    this.interruptions = new PendingInterruptions(world);
    this.handovers = world.handovers();
    this.switchovers = new SimulatedSwitchovers(world);
    this.network = new NetworkFaults(world);
  }

  /**
   * Applies the events of a step, and continues until the cluster is idle. The cluster decides only
   * after all of them, and while time passes.
   *
   * @return the events in the order in which they happened
   */
  List<AppliedEvent> runStep(List<ScenarioEvent> events) {
    List<Runnable> simultaneous = new ArrayList<>();
    for (ScenarioEvent event : events) {
      if (event instanceof ScenarioEvent.Switchover) {
        // The command needs an idle cluster, and returns when that is idle again.
        runTogether(simultaneous);
        settle();
        world.runTogether(() -> apply(event));
        settle();
        continue;
      }
      simultaneous.add(() -> apply(event));
      if (event instanceof ScenarioEvent.TimePasses passes) {
        runTogether(simultaneous);
        world.pass(passes.time());
        simultaneous.add(this::decideAgain);
      }
    }
    if (!events.isEmpty()) {
      simultaneous.add(
          () -> membership.partitions().forEach(each -> each.leader().awaitFencingRetries()));
    }
    runTogether(simultaneous);
    settle();
    interruptions.endStep();
    world.pair().clusterIsIdle();
    world.pair().findWait().ifPresent(obstacle -> world.log().addNote(obstacle.sentence()));
    List<AppliedEvent> applied = List.copyOf(appliedEvents);
    appliedEvents.clear();
    return applied;
  }

  private void settle() {
    if (world.runUntilIdle()) {
      handovers.awaitAll();
    }
    if (switchovers.areInProgress()) {
      world.runTogether(() -> world.replaceConfiguration(switchovers.end(world.configuration())));
      settle();
    }
  }

  private void runTogether(List<Runnable> events) {
    world.runTogether(() -> events.forEach(Runnable::run));
    events.clear();
  }

  private void decideAgain() {
    membership.partitions().forEach(each -> each.controller().replan(machines.clock()));
  }

  /** Sets what chooses an event to happen during each action that starts from now on. */
  void interruptActions(Function<StartedAction, Optional<ScenarioEvent>> choice) {
    observeActions((action, duration) -> choice.apply(action).map(event -> () -> apply(event)));
  }

  void observeActions(ActionObserver observer) {
    interruptions.setObserver(observer);
  }

  private void apply(ScenarioEvent event) {
    if (event instanceof ScenarioEvent.During during) {
      interruptions.add(
          during,
          started ->
              PerformedActionLog.matches(
                  world.configuration(), during.action(), started.action(), started.service()),
          () -> during.events().forEach(this::apply));
      return;
    }
    appliedEvents.add(new AppliedEvent(machines.clock(), event));
    faults.log().add(event);
    if (DetectionDelay.appliesTo(event)) {
      noteDetectionDelay(event);
    }
    if (event instanceof NodeEvent nodeEvent) {
      applyNodeEvent(nodeEvent);
    } else if (event instanceof AgentEvent agentEvent) {
      applyAgentEvent(agentEvent);
    } else if (event instanceof ConfigurationChange change) {
      world.replaceConfiguration(change.applyTo(world.configuration()));
    } else if (event instanceof ScenarioEvent.CheckReturns result) {
      world.checks().setResult(result);
      new StatedExaminations(world).apply(result, world.configuration());
    } else if (event instanceof ScenarioEvent.ExaminationReturns result) {
      new StatedExaminations(world).apply(result, findServices(result.resource()));
    } else if (event instanceof ScenarioEvent.HandoverSkipped skipped) {
      if (!handovers.skip(findServices(skipped.resource()))) {
        world.log().addError(skipped.resource() + " waits for no block, so no wait can be ended");
      }
    } else if (event instanceof ScenarioEvent.Switchover request) {
      world.replaceConfiguration(switchovers.begin(request, world.configuration()));
    } else if (event instanceof ScenarioEvent.FencingTakes takes) {
      faults.durations().add(takes);
    } else if (event instanceof ChainEvent change) {
      world.changeChains(change);
    } else if (event instanceof ScenarioEvent.LeaderChanges) {
      network.changeLeaders();
    } else if (event instanceof ScenarioEvent.ClusterRechecks) {
      decideAgain();
    } else if (event instanceof ScenarioEvent.QuorumChanged quorum) {
      world.quorum().overrideQuorum(quorum.quorate());
      membership.updateStatus(status -> status.setQuorum(quorum.quorate()));
    } else if (event instanceof ScenarioEvent.NetworkSplits split) {
      network.split(split);
    } else if (event instanceof ScenarioEvent.LinkBreaks link) {
      network.breakLink(link);
    } else if (event instanceof ScenarioEvent.ClientNetworkChanged change) {
      change.nodes().forEach(node -> machines.setClientNetwork(node, change.works()));
    } else if (event instanceof ScenarioEvent.NetworkHeals) {
      network.heal();
    } else if (event instanceof ScenarioEvent.TicketChanged ticket) {
      long granted = ticket.granted() ? machines.clock().getEpochSecond() : -1;
      membership.updateStatus(status ->
          status.updateTicket(
              ticket.ticket(),
              t ->
                  new TicketState(
                      t.id(), ticket.granted(), ticket.standby(), granted, t.attributes())));
    } else if (event instanceof ScenarioEvent.FailuresCleanedUp cleared) {
      clearFailures(cleared);
    }
  }

  private void noteDetectionDelay(ScenarioEvent event) {
    Duration delay = DetectionDelay.of(event, world.configuration(), machines.clock());
    if (!delay.isZero()) {
      world
          .log()
          .addNote(
              "a real cluster reacts %s later, because of `node-timeout`"
                  .formatted(DurationFormat.format(delay)));
    }
  }

  private void applyNodeEvent(NodeEvent event) {
    String node = event.node();
    if (!machines.snapshot().poweredOff().contains(node)) {
      faults.log().occurred(event);
    }
    if (event instanceof NodeEvent.Boots) {
      machines.boot(node, event.description());
      membership.machineBooted(node);
    } else if (event instanceof NodeEvent.LosesPower) {
      machines.powerOff(node, event.description(), false);
      membership.update();
      membership.reportLost(node);
    } else if (event instanceof NodeEvent.DaemonFails) {
      machines.stopAnswering(node, event.description());
      membership.update();
      membership.reportLost(node);
    } else if (event instanceof NodeEvent.AnswersAgain) {
      machines.startAnswering(node, event.description());
      membership.update();
    } else if (event instanceof NodeEvent.ShutsDown) {
      membership.setAttribute(node, "shutdown", Long.toString(machines.clock().getEpochSecond()));
    } else if (event instanceof NodeEvent.FencingRequested) {
      membership.setAttribute(node, RequestedFencing.ATTRIBUTE, "an operator");
    } else if (event instanceof NodeEvent.ConfirmedOff) {
      for (Partition partition : membership.partitions()) {
        if (!partition.contains(node)) {
          world.pair().memberIsOff(partition, node);
          partition
              .controller()
              .nodeConfirmedOff(
                  node,
                  status -> FencingEffects.markDown(status.node(node)),
                  EventLine.info(event.description()),
                  true,
                  machines.clock());
        }
      }
    } else if (event instanceof NodeEvent.AttributeChanged reported) {
      membership.setAttribute(node, reported.name(), reported.value());
    }
  }

  private void applyAgentEvent(AgentEvent event) {
    Set<String> services = findServicesAndInstances(event.resource());
    if (event instanceof AgentEvent.OperationFails fails) {
      faults.add(fails, services);
      monitors.failMonitorsOf(services);
    } else if (event instanceof AgentEvent.OperationHangs hangs) {
      faults.add(hangs, services);
      monitors.failMonitorsOf(services);
    } else if (event instanceof AgentEvent.OperationTakes takes) {
      faults.durations().add(takes, services);
    } else if (event instanceof AgentEvent.AgentRepaired repaired) {
      faults.repair(repaired, services);
    } else if (event instanceof AgentEvent.ServiceDies dies) {
      killServices(dies, services);
    } else if (event instanceof AgentEvent.ServiceStartedManually started) {
      findServices(event.resource())
          .forEach(service -> ManualStarts.start(world, world.configuration(), service, started));
    } else if (event instanceof AgentEvent.FencingDeviceFails breaks) {
      faults.setHealth(breaks.resource(), Health.FAILS);
    } else if (event instanceof AgentEvent.FencingDeviceHangs hangs) {
      faults.setHealth(hangs.resource(), Health.HANGS);
    } else if (event instanceof AgentEvent.FencingDeviceRepaired repaired) {
      faults.setHealth(repaired.resource(), Health.WORKS);
    } else if (event instanceof AgentEvent.AgentSetsAttribute sets) {
      faults.add(sets, services);
    }
  }

  private void killServices(AgentEvent.ServiceDies event, Set<String> services) {
    machines
        .runningServices()
        .forEach((node, roles) -> {
          if (event.node() == null || event.node().equals(node)) {
            for (String service : roles.keySet()) {
              if (ServiceNames.includes(services, service)) {
                machines.setRole(node, service, Role.STOPPED, event.description(), false);
                faults.log().serviceChanged(event, service, node);
              }
            }
          }
        });
  }

  /** Does what {@code drover resource cleanup} does. */
  private void clearFailures(ScenarioEvent.FailuresCleanedUp cleared) {
    for (Partition partition : membership.partitions()) {
      ClusterState state = partition.state();
      ClusterAssessment assessment = partition.leader().currentDecision().assessment();
      Stream<String> resources =
          cleared.resource() == null
              ? findFailedResources(state, cleared.node())
              : Stream.of(cleared.resource());
      Set<String> historyNames =
          resources
              .flatMap(resource -> NameCheck.historyNames(assessment, resource).stream())
              .collect(Collectors.toSet());
      ClusterState withAllNodes =
          new ClusterState(RemoteNodes.declaredIn(state.configuration()), state.status());
      partition.updateState(ResourceCleanup.of(withAllNodes, historyNames, cleared.node()));
    }
  }

  /** Returns the resources with a fail count or a failed operation on a node, or on any node. */
  private static Stream<String> findFailedResources(ClusterState state, @Nullable String onlyNode) {
    return state.status().nodes().stream()
        .filter(node -> onlyNode == null || node.name().equals(onlyNode))
        .flatMap(node -> node.history().stream().filter(history -> hasFailed(node, history)))
        .map(ResourceHistory::primitive);
  }

  private static boolean hasFailed(NodeState node, ResourceHistory history) {
    String failCount = FailCount.PREFIX + history.primitive() + "#";
    return node.attributes().keySet().stream().anyMatch(name -> name.startsWith(failCount))
        || history.operations().stream()
            .anyMatch(each -> each.recordsLastFailure() || each.recordsFailedMigration());
  }

  /** Also covers all instances of a unique clone, unless the resource is a single instance. */
  private Set<String> findServicesAndInstances(String resource) {
    Stream<String> instances =
        ServiceNames.primitivesOf(world.configuration(), resource)
            .map(ServiceNames::allInstancesOf);
    return Stream.concat(findServices(resource).stream(), instances)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns the names under which a resource runs on machines. All instances of an anonymous clone
   * share one name. Each instance of a unique clone has its own.
   */
  private Set<String> findServices(String resource) {
    Stream<String> configured = ServiceNames.primitivesOf(world.configuration(), resource);
    boolean isRunningName =
        machines.machines().stream().anyMatch(machine -> machine.role(resource).isActive());
    return (isRunningName
            ? Stream.concat(configured, Stream.of(resource))
            : configured.flatMap(name -> Stream.of(name, InstanceName.primitiveOf(name))))
        .collect(Collectors.toUnmodifiableSet());
  }
}
