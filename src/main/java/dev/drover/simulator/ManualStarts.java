package dev.drover.simulator;

import dev.drover.model.AgentId;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.GuardedUnits;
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

/** Starts services without the cluster. A node refuses or notices that if the service is a unit. */
final class ManualStarts {
  /** A node looks for started units at least this often. */
  private static final Duration NOTICE_TIME = Duration.ofSeconds(1);

  private ManualStarts() {}

  static void start(
      SimulatedWorld world,
      Configuration configuration,
      String service,
      AgentEvent.ServiceStartedManually event) {
    if (GuardedUnits.of(configuration).containsKey(InstanceName.primitiveOf(service))) {
      world.faults().log().occurred(event);
      return;
    }
    String node = event.node();
    if (world.machines().machine(node).role(service) != Role.STARTED) {
      world.faults().log().serviceChanged(event, service, node);
    }
    world.machines().setRole(node, service, Role.STARTED, event.description(), false);
    world.timer().scheduleInBackground(NOTICE_TIME, () -> notice(world, service, node));
  }

  private static void notice(SimulatedWorld world, String service, String node) {
    if (world.machines().machine(node).role(service) == Role.STOPPED) {
      return;
    }
    world
        .membership()
        .partitionOf(node)
        .ifPresent(
            partition ->
                partition
                    .state()
                    .status()
                    .findNode(node)
                    .flatMap(recorded -> recorded.findHistory(service))
                    .filter(history -> !history.mayBeActive())
                    .ifPresent(history -> reportIfUnit(world, partition, node, history)));
  }

  private static void reportIfUnit(
      SimulatedWorld world, Partition partition, String node, ResourceHistory history) {
    AgentId agent = history.agent();
    if (agent == null || !agent.mayBeUnit()) {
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
