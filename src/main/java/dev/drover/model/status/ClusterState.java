package dev.drover.model.status;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.config.StatedDefaults;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Holds the configuration and the reported status that a decision depends on. */
public record ClusterState(Configuration configuration, ReportedClusterStatus status) {
  /** Returns the state with another memory; this object if the memory is the same one. */
  public ClusterState withMemory(ClusterMemory memory) {
    return memory == status.memory()
        ? this
        : new ClusterState(configuration, status.withMemory(memory));
  }

  /** Returns the state with a configuration that means the same in a CIB. */
  public ClusterState asCib() {
    Set<String> unmonitored =
        status.memory().defaultMonitors().stream()
            .filter(monitor -> !monitor.hasSucceeded())
            .map(DefaultMonitor::primitive)
            .collect(Collectors.toSet());
    return new ClusterState(StatedDefaults.forCib(configuration, unmonitored), status);
  }

  /** Returns whether the services of a lost member wait until it returns or is confirmed off. */
  public boolean awaitsLostMember(NodeState node) {
    return node.isTakeoverWithheld() && !SafeToRunTwice.permitsTakeover(configuration);
  }

  /** Returns a copy in which a function has replaced the state of each node. */
  public ClusterState mapNodes(UnaryOperator<NodeState> change) {
    List<NodeState> nodes = status.nodes().stream().map(change).toList();
    return new ClusterState(configuration, status.with(status.quorate(), nodes, status.tickets()));
  }
}
