package dev.drover.controller;

import dev.drover.model.Role;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.GuestNodeConfig;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.state.NodeDraft;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps the claims of signers on a node that fencing has only cut off from its storage or a
 * network. A signer needs neither to go on signing.
 */
final class IsolatedSigners {
  private IsolatedSigners() {}

  /** Returns the claims with which a node, or a guest node on it, may sign. */
  static List<Claim> findClaims(ClusterState state, String node) {
    NodeState target = NodeStateUpdates.findNode(state, node);
    if (target == null) {
      return List.of();
    }
    Stream<Claim> ofMachines =
        state
            .configuration()
            .allResources()
            .filter(machine -> runsSigner(state, machine))
            .flatMap(machine -> target.claims(machine.id()::equals).stream());
    return Stream.concat(findOwnClaims(state, target), ofMachines).toList();
  }

  private static boolean runsSigner(ClusterState state, ResourceConfig machine) {
    return GuestNodeConfig.of(machine)
        .map(guest -> NodeStateUpdates.findNode(state, guest.node()))
        .filter(guest -> findOwnClaims(state, guest).findAny().isPresent())
        .isPresent();
  }

  private static Stream<Claim> findOwnClaims(ClusterState state, NodeState node) {
    return SignerConfig.in(state.configuration()).stream()
        .flatMap(signer ->
            node.claims(signer.resource()::equals).stream()
                .filter(claim -> signer.role() != Role.PROMOTED || claim.isPromoted()));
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
