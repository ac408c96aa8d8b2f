package dev.drover.simulator.exploration;

import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.status.InstanceName;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.ConfigurationChange;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.util.List;

/**
 * Finds the healthy services that the cluster interrupts: those that it stops, demotes or fences on
 * a node where no fault has hit them, and from which no operator has sent them away.
 */
final class HarmFinder {
  private final List<Fault> faults;
  private final List<StepReport> steps;
  private final Configuration configuration;

  HarmFinder(FaultSequence sequence, List<StepReport> steps) {
    // A race is simulated as a loss of power, but the cluster causes it. A halt has an outside
    // cause.
    faults =
        sequence.faults().stream()
            .filter(
                fault -> fault.kind() != Fault.Kind.FENCING_RACE && fault.kind() != Fault.Kind.HALT)
            .toList();
    this.steps = steps;
    configuration = steps.get(0).configuration();
  }

  /** Returns the harmed services, in the order of their effects. */
  List<String> find(List<Effect> effects) {
    return effects.stream()
        .filter(effect -> effect.isChange() && !isLiveMigration(effect))
        .map(Effect::service)
        .filter(this::isHarmed)
        .toList();
  }

  private static boolean isLiveMigration(Effect effect) {
    return effect.kind() == Effect.Kind.MOVES && effect.downtime().isZero();
  }

  private boolean isHarmed(String service) {
    List<String> primitives = ServiceNames.primitivesOf(configuration, service).toList();
    for (String primitive : primitives) {
      var before = SimulatedMachines.rolesByMachine(steps.get(0).servicesBefore(), primitive);
      for (var place : before.entrySet()) {
        if (isInterrupted(primitive, place.getKey(), place.getValue())
            && !isHit(primitives, place.getKey())) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean isInterrupted(String primitive, String node, Role before) {
    return steps.stream()
        .flatMap(step -> step.stateChanges().stream())
        .map(change -> SimulatedMachines.rolesByMachine(change.runningServices(), primitive))
        .map(roles -> roles.getOrDefault(node, Role.STOPPED))
        .anyMatch(role -> !role.isActive() || (before == Role.PROMOTED && role != before));
  }

  private boolean isHit(List<String> primitives, String node) {
    return faults.stream()
            .flatMap(fault -> fault.events().stream())
            .anyMatch(event -> hits(event, primitives, node))
        || faults.stream().anyMatch(fault -> hitsWholeNode(fault, node))
        || isMachineHit(node);
  }

  private static boolean hitsWholeNode(Fault fault, String node) {
    boolean isSlow = fault.kind() == Fault.Kind.SLOW_PROGRESS;
    return fault.events().stream()
        .anyMatch(event ->
            (event instanceof ScenarioEvent.NetworkSplits split
                    && split.withoutReach().contains(node))
                || (isSlow && event instanceof ChainEvent.NodeLags lags && lags.node().equals(node))
                || (isSlow
                    && event instanceof ScenarioEvent.CheckReturns result
                    && node.equals(result.node())));
  }

  /** Whether a node is a guest whose machine a fault has hit. */
  private boolean isMachineHit(String node) {
    String machine = RemoteNodes.of(configuration).machines().get(node);
    return machine != null
        && SimulatedMachines.rolesByMachine(steps.get(0).servicesBefore(), machine)
            .keySet()
            .stream()
            .anyMatch(host -> !host.equals(node) && isHit(List.of(machine), host));
  }

  private static boolean hits(ScenarioEvent event, List<String> primitives, String node) {
    if (event instanceof NodeEvent.LosesPower || event instanceof NodeEvent.FencingRequested) {
      return ((NodeEvent) event).node().equals(node);
    } else if (event instanceof ConfigurationChange.NodeAttributes standby) {
      return standby.node().equals(node);
    } else if (event instanceof ChainEvent.NodeLags lags) {
      return lags.lag() == null && lags.node().equals(node);
    } else if (event instanceof AgentEvent failure) {
      return node.equals(failure.node())
          && primitives.contains(InstanceName.primitiveOf(failure.resource()));
    }
    return event instanceof ScenarioEvent.CheckReturns result
        && result.risePerMinute() == 0
        && primitives.stream().anyMatch(each -> result.appliesTo(result.check(), each, node));
  }
}
