package dev.drover.daemon.pair;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import java.util.List;

/**
 * Keeps {@link NodeFlag#TAKEOVER_AGREED} current on the leader. A member without a leader cannot
 * tell which of its entries the other member has, and after a restart not even its release. On the
 * event loop only.
 */
final class TakeoverAgreement {

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final LeadershipManager leadershipManager;
  private final NodeProtocolVersions versions;

  TakeoverAgreement(
      NodeContext context,
      ReplicatedState replicatedState,
      LeadershipManager leadershipManager,
      NodeProtocolVersions versions) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.leadershipManager = leadershipManager;
    this.versions = versions;
  }

  /** Sets or removes the flag. Called once a second, and after each change of the configuration. */
  void check() {
    ActiveLeader leader = leadershipManager.activeLeader();
    if (leader == null) {
      return;
    }
    List<String> members = context.site().memberNames();
    setAgreed(
        leader,
        members.size() == 2
            && members.stream().noneMatch(versions::isUnsupported)
            && SafeToRunTwice.permitsTakeover(replicatedState.appliedConfiguration()));
  }

  private void setAgreed(ActiveLeader leader, boolean isAgreed) {
    List<NodeState> outdated =
        leader.state().status().nodes().stream()
            .filter(node -> node.has(NodeFlag.TAKEOVER_AGREED) != isAgreed)
            .toList();
    if (outdated.isEmpty()) {
      return;
    }
    Boolean value = isAgreed ? Boolean.TRUE : null;
    leader
        .clusterController()
        .changeStatusWithoutPlanning(
            status ->
                outdated.forEach(
                    node -> status.node(node.name()).set(NodeFlag.TAKEOVER_AGREED, value)),
            context.clock().instant());
  }
}
