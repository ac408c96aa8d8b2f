package dev.drover.raft;

import dev.drover.transport.peer.PeerIdentity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * Everything that a replica needs.
 *
 * @param self this member
 * @param settings timeouts and limits
 * @param stateMachine applies the entries
 * @param leadershipListener receives leader changes
 * @param isListed whether a peer with a certificate of this creation time is a member now
 * @param additionalHosts returns the hosts of each present member's further links, this member
 *     included; all use the member's port
 * @param bootId changes with each boot of this machine; empty if it is unknown
 */
public record ReplicaDependencies(
    RaftMember self,
    RaftSettings settings,
    ReplicatedStateMachine stateMachine,
    LeadershipListener leadershipListener,
    BiPredicate<PeerIdentity, Instant> isListed,
    Supplier<Map<RaftMember, List<String>>> additionalHosts,
    String bootId) {

  /** Returns the hosts of a member's further links. */
  public List<String> additionalHosts(RaftMember member) {
    return additionalHosts.get().getOrDefault(member, List.of());
  }
}
