package dev.drover.raft;

import dev.drover.transport.peer.PeerIdentity;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Everything that a replica needs.
 *
 * @param self this member
 * @param settings timeouts and limits
 * @param stateMachine applies the entries
 * @param leadershipListener receives leader changes
 * @param isListed whether a peer is a member now; a removed member may still have a valid
 *     certificate
 * @param additionalHosts hosts of each member's further links, this member included; all use the
 *     member's port
 * @param bootId changes with each boot of this machine; empty if it is unknown
 */
public record ReplicaDependencies(
    RaftMember self,
    RaftSettings settings,
    ReplicatedStateMachine stateMachine,
    LeadershipListener leadershipListener,
    Predicate<PeerIdentity> isListed,
    Map<RaftMember, List<String>> additionalHosts,
    String bootId) {
  public ReplicaDependencies {
    additionalHosts = Map.copyOf(additionalHosts);
  }

  /** Returns the hosts of a member's further links. */
  public List<String> additionalHosts(RaftMember member) {
    return additionalHosts.getOrDefault(member, List.of());
  }
}
