package dev.drover.simulator;

import dev.drover.executor.compose.StoppedProjectWatch;
import dev.drover.model.AgentId;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.guard.GuardedService;
import dev.drover.model.guard.GuardedUnits;
import dev.drover.model.guard.UnmanagedUnits;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import dev.drover.simulator.cluster.Partition;
import dev.drover.simulator.cluster.SimulatedWorld;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import dev.drover.state.PlannedOperation;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * Starts services without the cluster. A node may refuse that for a unit, and notices it for a unit
 * or a project.
 */
final class ManualStarts {
  /** A node looks for started units at least this often. */
  private static final Duration NOTICE_TIME = Duration.ofSeconds(1);

  private ManualStarts() {}

  static void start(
      SimulatedWorld world,
      Configuration configuration,
      String service,
      AgentEvent.ServiceStartedManually event) {
    String node = event.node();
    String primitive = InstanceName.primitiveOf(service);
    GuardedService unit = GuardedUnits.of(configuration).get(primitive);
    if (unit != null
        && (unit.guard().isStrict() || !passesDefaultGuard(world, primitive, unit, node))) {
      world.faults().log().occurred(event);
      return;
    }
    if (world.machines().machine(node).role(service) != Role.STARTED) {
      world.faults().log().serviceChanged(event, service, node);
    }
    world.machines().setRole(node, service, Role.STARTED, event.description(), false);
    boolean isProject =
        configuration
            .findResource(primitive)
            .map(ResourceConfig::agent)
            .filter(AgentId::isComposeProject)
            .isPresent();
    Duration delay = isProject ? StoppedProjectWatch.INTERVAL : NOTICE_TIME;
    world.timer().scheduleInBackground(delay, () -> notice(world, service, node));
  }

  /**
   * Whether a node holds the claim of a unit, leaves it to an operator, or has no default guard for
   * it.
   */
  private static boolean passesDefaultGuard(
      SimulatedWorld world, String primitive, GuardedService unit, String node) {
    Partition partition = world.membership().partitionOf(node).orElse(null);
    if (partition == null) {
      return false;
    }
    // The guards follow the cluster's first decision.
    ExecutionPolicy policy = partition.controller().executionPolicy().orElse(null);
    return policy == null
        || policy.unmanaged().unwatchedOn(node).contains(primitive)
        || new UnmanagedUnits(partition.state(), policy.unmanaged())
            .isLeftToOperator(primitive, unit, node)
        || partition
            .state()
            .status()
            .findNode(node)
            .map(recorded -> recorded.findClaim(primitive))
            .filter(claim -> claim.evidence().isObserved())
            .isPresent();
  }

  private static void notice(SimulatedWorld world, String service, String node) {
    if (world.machines().machine(node).role(service) == Role.STOPPED) {
      return;
    }
    world
        .membership()
        .partitionOf(node)
        .ifPresent(partition ->
            partition
                .state()
                .status()
                .findNode(node)
                .flatMap(recorded -> recorded.findHistory(service))
                .filter(history -> !history.mayBeActive())
                .ifPresent(history -> reportIfWatched(world, partition, node, history)));
  }

  private static void reportIfWatched(
      SimulatedWorld world, Partition partition, String node, ResourceHistory history) {
    AgentId agent = history.agent();
    if (agent == null || !agent.isWatchedWhileStopped()) {
      return;
    }
    String name = history.resource();
    world.faults().log().serviceInspected(name, node);
    HistoryEntry entry =
        HistoryEntry.simple(name, name, agent, Task.MONITOR, 0, OcfExitCode.NOT_RUNNING);
    Map<String, String> digests =
        history.digest().isEmpty() ? Map.of() : Map.of("op-digest", history.digest());
    OperationAssignment probe =
        new OperationAssignment(
            LeaderToken.NONE,
            0,
            new PlannedOperation(node, false, entry, false, null, false, digests),
            new PlannedAgentCall(agent, Map.of(), Map.of(), 0, 0, history.digest(), Set.of()));
    partition
        .controller()
        .resultReceived(
            OperationReport.foreignStart(OperationReport.NO_SERIAL, probe),
            world.machines().clock());
  }
}
