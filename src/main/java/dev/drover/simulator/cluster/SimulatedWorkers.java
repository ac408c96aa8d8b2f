package dev.drover.simulator.cluster;

import dev.drover.model.SessionState;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.state.NodeDraft;
import dev.drover.state.StatusDraft;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs the daemons of remote and guest nodes, which report to the leader as worker nodes do. */
final class SimulatedWorkers {
  private final SimulatedMachines machines;

  /** The remote nodes that have booted once, and the guest nodes whose machine runs. */
  private final Set<String> booted = new HashSet<>();

  SimulatedWorkers(SimulatedMachines machines) {
    this.machines = machines;
  }

  /** Returns a state in which each node whose connection runs has a session with the leader. */
  ClusterState connect(ClusterState state) {
    StatusDraft status = new StatusDraft(state);
    for (String name : nodesOf(state).kinds().keySet()) {
      if (isRunning(name)) {
        boot(name);
        NodeDraft node = status.node(name, true);
        node.markOnline();
        node.setSession(SessionState.CONNECTED);
        node.set(NodeFlag.DAEMON_START_ID, machines.machine(name).daemonStartId());
      }
    }
    return booted.isEmpty() ? state : status.toState();
  }

  /** Lets guests follow their machines, and all daemons report to the partitions with quorum. */
  void report(List<Partition> partitions) {
    for (Partition partition : partitions) {
      RemoteNodes nodes = nodesOf(partition.state());
      for (String name : nodes.kinds().keySet()) {
        String machine = nodes.machines().get(name);
        if (machine == null || isRunning(machine)) {
          boot(name);
        } else if (booted.remove(name)) {
          machines.powerOff(name, name + " stops with " + machine, false);
        }
        SimulatedMachines.Machine worker = machines.machine(name);
        boolean isFollowed = followed(partitions).contains(partition);
        partition.leader().updateWorker(worker, worker.isAnswering() && isFollowed);
      }
    }
  }

  /** Shows each connection on the node that the leader has recorded; nothing runs there for it. */
  void showConnections(List<Partition> partitions) {
    for (Partition partition : followed(partitions).stream().limit(1).toList()) {
      for (String name : nodesOf(partition.state()).kinds().keySet()) {
        Optional<String> host =
            partition.state().status().nodes().stream()
                .filter(node -> node.activeResources().contains(name))
                .map(NodeState::name)
                .findFirst();
        machines.moveConnection(name, host.orElse(null), "the connection to " + name + " changes");
      }
    }
  }

  private static List<Partition> followed(List<Partition> all) {
    List<Partition> quorate = all.stream().filter(each -> each.state().status().quorate()).toList();
    return quorate.isEmpty() ? all : quorate;
  }

  private RemoteNodes nodesOf(ClusterState state) {
    return RemoteNodes.of(machines.hasWorkerNodes() ? state.configuration() : Configuration.EMPTY);
  }

  private void boot(String name) {
    if (booted.add(name)) {
      machines.machine(name).turnOn();
    }
  }

  private boolean isRunning(String service) {
    return machines.machines().stream().anyMatch(machine -> machine.role(service).isActive());
  }
}
