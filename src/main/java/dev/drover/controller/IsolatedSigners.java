package dev.drover.controller;

import dev.drover.model.Role;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.state.NodeDraft;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.List;

/**
 * Keeps the claims of signers on a node that fencing has only cut off from its storage or a
 * network. A signer needs neither to go on signing.
 */
final class IsolatedSigners {
  private IsolatedSigners() {}

  /** Returns the claims with which a node may sign. */
  static List<Claim> findClaims(ClusterState state, String node) {
    NodeState target = NodeStateUpdates.findNode(state, node);
    if (target == null) {
      return List.of();
    }
    return SignerConfig.in(state.configuration()).stream()
        .flatMap(
            signer ->
                target.claims(signer.resource()::equals).stream()
                    .filter(claim -> signer.role() != Role.PROMOTED || claim.isPromoted()))
        .toList();
  }

  /** Records that a node which has just been marked as down has left with these claims. */
  static void keep(StatusDraft status, String name, List<Claim> claims, Instant now) {
    NodeState down = NodeStateUpdates.findNode(status.toState(), name);
    if (down == null) {
      return;
    }
    NodeDraft node = status.node(name, down.remote());
    for (Claim claim : claims) {
      node.addClaim(claim.with(claim.isPromoted(), Claim.Evidence.UNVERIFIED));
      ClaimEnforcer.writeHistory(node, down, claim, now);
      node.set(NodeFlag.ONLY_ISOLATED, true);
    }
  }
}
