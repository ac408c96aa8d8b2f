package dev.drover.model.status;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.SafeToRunTwice;
import java.util.List;
import java.util.function.UnaryOperator;

/** Holds the configuration and the reported status that a decision depends on. */
public record ClusterState(Configuration configuration, ReportedClusterStatus status) {
  /** Returns the state with another memory; this object if the memory is the same one. */
  public ClusterState withMemory(ClusterMemory memory) {
    return memory == status.memory()
        ? this
        : new ClusterState(configuration, status.withMemory(memory));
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
