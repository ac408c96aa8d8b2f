package dev.drover.simulator.scenario;

import dev.drover.model.config.NodeConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.state.StatusDraft;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Replaces what a cluster state reports about its nodes by the status at a cluster's start. */
public final class InitialStatus {
  private InitialStatus() {}

  /** Returns a state in which all members are up, have quorum and run nothing. */
  public static ClusterState allOnline(ClusterState state) {
    List<NodeConfig> members = state.configuration().memberNodes();
    String leader = members.isEmpty() ? null : members.get(0).id();
    StatusDraft status = new StatusDraft(withoutNodes(state, leader));
    members.forEach(member -> status.node(member.name()).markOnline());
    return status.toState();
  }

  /** Returns a state in which nothing is known of any node. */
  public static ClusterState unseen(ClusterState state) {
    return withoutNodes(state, null);
  }

  private static ClusterState withoutNodes(ClusterState state, @Nullable String leader) {
    return new ClusterState(
        state.configuration(),
        new ReportedClusterStatus(
                true, leader, state.status().executionDate(), List.of(), state.status().tickets())
            .withMemory(state.status().memory()));
  }
}
