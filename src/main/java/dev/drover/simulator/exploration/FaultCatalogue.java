package dev.drover.simulator.exploration;

import dev.drover.controller.transition.FencingEffects;
import dev.drover.controller.transition.RequestedFencing;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.Configuration.ConstraintsByType;
import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.status.InstanceName;
import dev.drover.model.task.Task;
import dev.drover.simulator.FencingRace;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.InjectedFaults;
import dev.drover.simulator.cluster.MachineSnapshot;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.cluster.SimulatedAgents;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.exploration.Fault.Kind;
import dev.drover.simulator.exploration.StepObserver.Observed;
import dev.drover.simulator.scenario.ConfigurationChange;
import dev.drover.simulator.scenario.Expectation.ActionPattern.ActionType;
import dev.drover.simulator.scenario.Scenario.QuorumRule;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import dev.drover.simulator.signer.chain.ChainSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the faults that can happen to a cluster next.
 *
 * <p>A further fault comes when the cluster is idle, or halfway through any action. A failing
 * device or operation has no effect until it is needed, so it is combined with a power loss or a
 * planned move. So are a halted chain and a lagging node. Three faults are tried only alone: a
 * service that falls behind, a promotion that always fails, and a member of a pair without a
 * network.
 */
public final class FaultCatalogue {

  private final Configuration configuration;
  private final List<FencingTargetOptions> devices;
  private final RemoteNodes remoteNodes;
  private final List<String> witnesses;

  /** The outermost resource of each configured primitive. */
  private final Map<String, String> servicesByPrimitive = new HashMap<>();

  private final Set<String> nodeChecks;
  private final boolean hasChain;
  private final List<Connectivity> connectivities;
  private final Map<String, Set<String>> attributes;

  public FaultCatalogue(Configuration configuration, Map<String, Set<String>> attributes) {
    this.attributes = attributes;
    this.configuration = configuration;
    remoteNodes = RemoteNodes.of(configuration);
    connectivities = Connectivity.allOf(configuration);
    hasChain = !ChainSource.allOf(configuration).isEmpty();
    witnesses = StatedWitnesses.of(configuration).orElse(List.of());
    devices = FencingTargetOptions.allOf(configuration);
    nodeChecks =
        configuration
            .allResources()
            .filter(resource -> CheckConfig.NODE_AGENT.equals(resource.agent()))
            .map(ResourceConfig::id)
            .collect(Collectors.toSet());
    for (ResourceConfig service : configuration.resources()) {
      service
          .selfAndDescendants()
          .filter(part -> part.kind() == ResourceKind.PRIMITIVE)
          .filter(part -> !remoteNodes.kinds().containsKey(part.id()))
          .forEach(part -> servicesByPrimitive.put(part.id(), service.id()));
    }
  }

  /**
   * Whether faults can refer to a service. Scenarios cannot name the parts that Drover adds to a
   * bundle, and a connection fails only with its node.
   */
  boolean isConfigured(String service) {
    return servicesByPrimitive.containsKey(InstanceName.primitiveOf(service));
  }

  /**
   * Whether a service can die, and its operations can fail. The checks of a node have no process
   * and no agent: the daemon itself answers their operations.
   */
  public boolean canFail(String service) {
    return isConfigured(service) && !nodeChecks.contains(InstanceName.primitiveOf(service));
  }

  public boolean isFencingDevice(String service) {
    return devices.stream().anyMatch(device -> ServiceNames.isInstanceOf(service, device.id()));
  }

  /** Returns the faults of an idle cluster. Only a monitor that runs can fail. */
  List<Fault> whileIdle(ScenarioSimulator simulator, FaultSequence earlier) {
    MachineSnapshot machines = simulator.machines();
    Map<String, Set<String>> monitored = simulator.monitoredServices();
    List<Fault> faults = machineFaults(machines);
    forEachService(
        machines,
        (service, node) -> {
          ScenarioEvent death = new AgentEvent.ServiceDies(service, node);
          faults.add(serviceFailure(service, node, "%s dies on %s", death));
          if (!monitored.getOrDefault(node, Set.of()).contains(service)) {
            return;
          }
          faults.add(monitorFailure(service, node));
          ScenarioEvent hang = new AgentEvent.OperationHangs(service, Task.MONITOR.text(), node, 1);
          faults.add(serviceFailure(service, node, "monitor of %s hangs on %s", hang));
        });
    if (!earlier.kinds().contains(Kind.PLANNED_MOVE)) {
      for (String node : machines.answering()) {
        if (!machines.services().getOrDefault(node, Map.of()).isEmpty()) {
          var standby = new ConfigurationChange.NodeAttributes(node, Map.of("standby", "true"));
          faults.add(Fault.of(Kind.PLANNED_MOVE, node + " enters standby", List.of(standby)));
        }
      }
    }
    for (String node : machines.answering()) {
      if (!witnesses.contains(node)) {
        attributes.forEach(
            (name, values) -> values.forEach(value -> faults.add(report(node, name, value))));
      }
    }
    faults.addAll(CheckFaults.of(simulator.activeChecks()));
    faults.addAll(ChainFaults.whileIdle(simulator.activeChecks(), configuration));
    connectivities.forEach(each -> faults.addAll(each.faults(machines)));
    if (earlier.faults().isEmpty()) {
      faults.addAll(SlowProgress.faults(simulator.activeChecks(), machines));
      faults.addAll(networkLosses(machines));
      faults.addAll(failingSwitchovers(machines));
    }
    return faults;
  }

  private List<Fault> networkLosses(MachineSnapshot machines) {
    List<String> members = members(machines);
    if (QuorumRule.defaultFor(configuration) != QuorumRule.PAIR
        || members.size() != 2
        || !machines.network().isEmpty()) {
      return List.of();
    }
    List<List<String>> sides = members.stream().map(List::of).toList();
    return members.stream()
        .map(node ->
            Fault.of(
                Kind.NETWORK_LOSS,
                node + " loses its network",
                List.of(new ScenarioEvent.NetworkSplits(sides, List.of(node)))))
        .toList();
  }

  private List<Fault> failingSwitchovers(MachineSnapshot machines) {
    List<Fault> faults = new ArrayList<>();
    forEachService(
        machines,
        (service, node) -> {
          Map<String, Role> roles = SimulatedMachines.rolesByMachine(machines.services(), service);
          if (roles.get(node) == Role.UNPROMOTED && roles.containsValue(Role.PROMOTED)) {
            faults.add(failingSwitchover(service, node));
          }
        });
    return faults;
  }

  private Fault failingSwitchover(String service, String node) {
    String clone = outermost(service);
    var move =
        new LocationConstraint(
            "explored-move-" + clone,
            clone,
            null,
            List.of(),
            Role.PROMOTED,
            node,
            Score.INFINITY,
            List.of(),
            null);
    return Fault.of(
        Kind.FAILING_SWITCHOVER,
        "move to %s, promote of %s always fails".formatted(node, service),
        List.of(
            new AgentEvent.OperationFails(
                service,
                Task.PROMOTE.text(),
                node,
                InjectedFaults.GENERIC_ERROR,
                Integer.MAX_VALUE,
                ""),
            new ConfigurationChange.ConstraintsAdded(
                new ConstraintsByType(List.of(move), List.of(), List.of(), List.of()))));
  }

  private static Fault report(String node, String name, String value) {
    if (name.equals(RequestedFencing.ATTRIBUTE)) {
      return Fault.of(Kind.ATTRIBUTE_CHANGE, new NodeEvent.FencingRequested(node));
    }
    ScenarioEvent event = new NodeEvent.AttributeChanged(node, name, value);
    List<String> titles = List.of(name + " changes on " + node, event.description());
    return new Fault(Kind.ATTRIBUTE_CHANGE, titles, List.of(event), null);
  }

  /** Returns the faults that can affect an observed step, no earlier than its last fault. */
  List<Fault> duringStep(StepObserver step, FaultSequence earlier) {
    Fault last = earlier.faults().get(earlier.faults().size() - 1);
    Instant since = last.timing() == null ? Instant.MIN : last.timing().time();
    Set<Fault> faults = new LinkedHashSet<>();
    for (Observed action : step.actions()) {
      if (!action.started().startTime().isBefore(since)) {
        faults.addAll(
            action.started().action().kind() == ExecutorKind.FENCE
                ? fencingFailures(action)
                : operationFailures(action));
      }
    }
    for (StepObserver.Moment moment : step.moments()) {
      if (!moment.timing().time().isBefore(since)) {
        List<Fault> possible = machineFaults(moment.machines());
        forEachService(
            moment.machines(), (service, node) -> possible.add(monitorFailure(service, node)));
        possible.add(Fault.of(Kind.LEADER_CHANGE, new ScenarioEvent.LeaderChanges()));
        possible.forEach(fault -> faults.add(fault.at(moment.timing())));
      }
    }
    if (hasChain && last.timing() == null && last.kind().counts()) {
      faults.addAll(ChainFaults.duringTakeover(step, this));
    }
    earlier.faults().forEach(faults::remove);
    return List.copyOf(faults);
  }

  private List<Fault> machineFaults(MachineSnapshot machines) {
    List<Fault> faults = new ArrayList<>();
    List<String> powered =
        Stream.concat(machines.answering().stream(), machines.withoutDaemon().stream()).toList();
    powered.forEach(node -> faults.add(Fault.of(Kind.POWER_LOSS, new NodeEvent.LosesPower(node))));
    machines
        .answering()
        .forEach(node -> faults.add(Fault.of(Kind.DAEMON_LOSS, new NodeEvent.DaemonFails(node))));
    if (machines.network().isEmpty()) {
      for (List<List<String>> sides : NetworkSplits.of(members(machines))) {
        ScenarioEvent split = new ScenarioEvent.NetworkSplits(sides);
        faults.add(Fault.of(Kind.SPLIT, NetworkSplits.describe(sides), List.of(split)));
      }
    } else {
      faults.add(Fault.of(Kind.RETURN, new ScenarioEvent.NetworkHeals()));
    }
    machines
        .withoutDaemon()
        .forEach(node -> faults.add(Fault.of(Kind.RETURN, new NodeEvent.AnswersAgain(node))));
    machines.poweredOff().stream()
        .filter(node -> !remoteNodes.machines().containsKey(node))
        .forEach(node -> faults.add(Fault.of(Kind.RETURN, new NodeEvent.Boots(node))));
    return faults;
  }

  /** Returns the members and witnesses whose daemon runs. */
  List<String> members(MachineSnapshot machines) {
    return machines.answering().stream()
        .filter(node -> !remoteNodes.kinds().containsKey(node))
        .toList();
  }

  private void forEachService(MachineSnapshot machines, BiConsumer<String, String> serviceOnNode) {
    for (String node : machines.answering()) {
      machines.services().getOrDefault(node, Map.of()).keySet().stream()
          .filter(service -> canFail(service) && !isFencingDevice(service))
          .forEach(service -> serviceOnNode.accept(service, node));
    }
  }

  private Fault monitorFailure(String service, String node) {
    return serviceFailure(
        service, node, "monitor of %s fails on %s", failure(service, Task.MONITOR.text(), node));
  }

  private Fault serviceFailure(String service, String node, String name, ScenarioEvent event) {
    String summary =
        event instanceof AgentEvent.ServiceDies ? "%s dies on %s" : "monitor of %s fails on %s";
    return new Fault(
        Kind.SERVICE_FAILURE,
        List.of(
            summary.formatted(outermost(service), node),
            summary.formatted(service, node),
            name.formatted(service, node)),
        List.of(event),
        null);
  }

  private String outermost(String service) {
    return servicesByPrimitive.getOrDefault(InstanceName.primitiveOf(service), service);
  }

  private static ScenarioEvent failure(String service, String operation, String node) {
    return new AgentEvent.OperationFails(
        service, operation, node, InjectedFaults.GENERIC_ERROR, 1, "");
  }

  private List<Fault> operationFailures(Observed observed) {
    Action action = observed.started().action();
    String service = observed.started().service();
    String node = action.node();
    Fault.Point point = observed.point();
    boolean isEligible =
        point == null
            ? action.task().isMigration()
            : point.action().type() != ActionType.MONITOR
                && point.occurrence() <= StepObserver.MAX_OCCURRENCES;
    if (service == null || node == null || !isEligible || !canFail(service)) {
      return List.of();
    }
    // A fault affects the next operation, so a later attempt is made to fail during the one before.
    Fault.Timing timing =
        new Fault.Timing(
            observed.started().startTime(),
            point == null || point.occurrence() == 1
                ? null
                : new Fault.Point(point.action(), point.occurrence() - 1));
    String operation = SimulatedAgents.operationName(action);
    String fails = "%s of %s fails on %s".formatted(operation, service, node);
    String summary = "%s of %s fails on %s".formatted(operation, outermost(service), node);
    String hangs = "%s of %s hangs on %s".formatted(operation, service, node);
    ScenarioEvent failure = failure(service, operation, node);
    ScenarioEvent hang = new AgentEvent.OperationHangs(service, operation, node, 1);
    return List.of(
        new Fault(Kind.OPERATION_FAILURE, List.of(summary, fails), List.of(failure), timing),
        new Fault(Kind.OPERATION_FAILURE, List.of(summary, fails, hangs), List.of(hang), timing));
  }

  /** Returns the failure of all devices of the target, and of each one if there are several. */
  private List<Fault> fencingFailures(Observed fencing) {
    Fault.Point point = Objects.requireNonNull(fencing.point());
    List<String> usable = devicesOf(point.action().target());
    if (point.occurrence() > 1
        || usable.isEmpty()
        || FencingEffects.isUnfencing(fencing.started().action())) {
      return List.of();
    }
    List<Fault> faults = new ArrayList<>();
    faults.add(
        Fault.of(
            Kind.FENCING_FAILURE,
            "fencing of " + point.action().target() + " fails",
            usable.stream().<ScenarioEvent>map(AgentEvent.FencingDeviceFails::new).toList()));
    if (usable.size() > 1) {
      usable.forEach(device ->
          faults.add(Fault.of(Kind.FENCING_FAILURE, new AgentEvent.FencingDeviceFails(device))));
    }
    return faults.stream()
        .map(fault -> fault.at(new Fault.Timing(fencing.started().startTime(), null)))
        .toList();
  }

  private List<String> devicesOf(String node) {
    return devices.stream()
        .filter(device -> device.mayFence(node))
        .map(FencingTargetOptions::id)
        .toList();
  }

  /**
   * Returns the other outcomes if two partitions fence each other at about the same time. In the
   * simulator the first one always wins.
   */
  List<Fault> raceOutcomes(StepObserver step, StepReport report) {
    FencingRace race = FencingRace.find(report).orElse(null);
    if (race == null) {
      return List.of();
    }
    String first = race.winner().target();
    String second = race.loser().target();
    Observed winner =
        step.actions().stream()
            .filter(each -> each.started().equals(race.winner().started()))
            .findFirst()
            .orElseThrow();
    Fault.Timing timing = new Fault.Timing(winner.halfway(), winner.point());
    List<Fault> outcomes = new ArrayList<>();
    outcomes.add(
        Fault.of(
                Kind.FENCING_RACE,
                second + " is fenced first",
                List.of(new NodeEvent.LosesPower(second)))
            .at(timing));
    if (race.canFenceBoth(configuration)) {
      outcomes.add(
          Fault.of(
                  Kind.FENCING_RACE,
                  "the nodes fence each other",
                  List.of(new NodeEvent.LosesPower(first), new NodeEvent.LosesPower(second)))
              .at(timing));
    }
    return List.copyOf(outcomes);
  }
}
