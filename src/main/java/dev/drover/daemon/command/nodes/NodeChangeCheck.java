package dev.drover.daemon.command.nodes;

import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.command.check.SafeToRunTwiceCheck;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.NodeListUpdater;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.model.config.MigrationPhase;
import dev.drover.model.status.NameList;
import dev.drover.model.status.NodeFlag;
import dev.drover.protocol.OperatorRequest.ChangeNodes;
import dev.drover.state.ListedNodes;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.NodeList.NewNode;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteConfiguration.Member;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the reasons for which a change of nodes must not begin, apart from fencing. On the event
 * loop only.
 */
final class NodeChangeCheck {

  private final CommandDependencies dependencies;
  private final NodeListUpdater updater;

  NodeChangeCheck(CommandDependencies dependencies) {
    this.dependencies = dependencies;
    this.updater = dependencies.nodeListUpdater();
  }

  /**
   * Returns the reason, with a hint; empty if there is none.
   *
   * @param remaining the list without the leaving node
   * @param result the list after the whole change
   */
  Optional<String> findProblem(
      ChangeNodes command,
      NodeList list,
      NodeList remaining,
      NodeList result,
      ActiveLeader leader) {
    NewNode arriving = command.arriving();
    String leaving = command.leaving();
    return (arriving == null ? Optional.<String>empty() : findConflict(arriving, remaining))
        .or(() -> SafeToRunTwiceCheck.findSplit(leader.state()))
        .or(() -> findSizeProblem(command, list, remaining, result))
        .or(() -> leaving == null ? Optional.empty() : findRemovalProblem(leaving, list, leader))
        .or(() -> findNodeProblem(command, list))
        .or(() -> findLoneStarter(command, leader));
  }

  /** A member that misses the change would still take itself for one of a pair. */
  private static Optional<String> findLoneStarter(ChangeNodes command, ActiveLeader leader) {
    return SafeToRunTwiceCheck.findAbsentMember(leader.state())
        .filter(member -> !member.equals(command.leaving()))
        .map(member ->
            "%1$s is absent, and would take over if it booted alone%nhint: start %1$s, or remove it first"
                .formatted(member));
  }

  private static Optional<String> findConflict(NewNode node, NodeList others) {
    if (others.roleOf(node.name()) != null) {
      return Optional.of(
          "`%s` is a node already%nhint: choose another name; to change its machine, role or addresses, run `drover cluster node replace %1$s %1$s=ADDRESS`"
              .formatted(node.name()));
    }
    if (node.certifiedSince()
        <= others.certifiedSince().getOrDefault(node.name(), Long.MIN_VALUE)) {
      return Optional.of(
          "an earlier node named `%s` has a certificate that is not older than the new one%nhint: check the clock of this machine, and run the command again"
              .formatted(node.name()));
    }
    Member voter = node.voter();
    if (voter == null) {
      return Optional.empty();
    }
    if (!voter.name().equals(node.name())
        || voter.addresses().isEmpty()
        || voter.addresses().size() > SiteConfiguration.MAX_LINKS) {
      return Optional.of(
          "expected the name of `%s` with 1 to %d addresses"
              .formatted(node.name(), SiteConfiguration.MAX_LINKS));
    }
    Map<Address, String> owners = new HashMap<>();
    others
        .members()
        .forEach(
            other -> allAddresses(other).forEach(address -> owners.put(address, other.name())));
    return allAddresses(voter)
        .filter(address -> owners.putIfAbsent(address, voter.name()) != null)
        .findFirst()
        .map(address ->
            "the address `%s` is in use by `%s`%nhint: choose another address or port"
                .formatted(address, owners.get(address)));
  }

  private static Stream<Address> allAddresses(Member member) {
    return Stream.concat(member.addresses().stream(), Stream.of(member.replicationAddress()));
  }

  private static Optional<String> findSizeProblem(
      ChangeNodes command, NodeList list, NodeList remaining, NodeList result) {
    if (remaining.members().stream().allMatch(Member::isWitness)) {
      return Optional.of(
          "`%s` is the only member%nhint: add another member first".formatted(command.leaving()));
    }
    if (result.members().size() > Math.max(list.members().size(), NodeList.MAX_VOTERS)) {
      return Optional.of(
          "the cluster would have %d members and witnesses, expected at most %d%nhint: add a worker node with `--worker`"
              .formatted(result.members().size(), NodeList.MAX_VOTERS));
    }
    if (result.workerNodes().size() > NodeList.MAX_WORKER_NODES) {
      return Optional.of(
          "the cluster would have more than %d worker nodes".formatted(NodeList.MAX_WORKER_NODES));
    }
    return isMemberWithWitness(result) && !isMemberWithWitness(list) && !command.isForced()
        ? Optional.of(
            "one member with a witness would lose its quorum whenever either fails\nhint: keep two members while there is a witness, or use `--force`")
        : Optional.empty();
  }

  private static boolean isMemberWithWitness(NodeList list) {
    return list.members().size() == 2 && list.members().stream().anyMatch(Member::isWitness);
  }

  private Optional<String> findRemovalProblem(String node, NodeList list, ActiveLeader leader) {
    if (MigrationPhase.of(leader.state().configuration()) == MigrationPhase.STARTED) {
      return Optional.of(
          "`%1$s` cannot be removed during a migration, because Pacemaker could keep running there%nhint: run `drover migrate finish` first; if the node is off, run `drover stonith confirm --it-is-off %1$s` before"
              .formatted(node));
    }
    if (ListedNodes.remoteNodes(leader.state().configuration()).contains(node)) {
      return Optional.of(
          "`%s` is a remote or guest node%nhint: delete the resource that defines it first"
              .formatted(node));
    }
    if (list.roleOf(node) != PeerRole.WITNESS
        && !NodeListUpdater.runsNothing(leader.state(), node)) {
      if (!updater.isConnected(node)) {
        return Optional.of(
            "`%1$s` is unreachable, and may still run services%nhint: wait until it is fenced; or power it off, and run `drover stonith confirm --it-is-off %1$s`"
                .formatted(node));
      }
      if (leader.state().status().findNode(node).stream()
          .anyMatch(status -> NameList.ALL.equals(status.get(NodeFlag.UNMANAGED_RESOURCES)))) {
        return Optional.of(
            "`%s` is in maintenance, so its services cannot be moved%nhint: end the maintenance first"
                .formatted(node));
      }
    }
    return updater
        .findQuorumProblem(leader, node)
        .map(problem ->
            problem + "\nhint: start or repair the members that are down, or remove them first");
  }

  /**
   * Every node must follow the change. One that is down learns of it from a member that it knows.
   */
  private Optional<String> findNodeProblem(ChangeNodes command, NodeList list) {
    Optional<String> unlisted =
        dependencies.membership().voters().names().stream()
            .filter(voter -> list.member(voter).isEmpty())
            .findFirst();
    if (unlisted.isPresent()) {
      return Optional.of(
          "`%s` has a vote, but is missing from the leader's site file%nhint: see `drover status` for how to fix that"
              .formatted(unlisted.get()));
    }
    NodeProtocolVersions versions = dependencies.messaging().protocolVersions();
    List<String> older =
        list.names().stream()
            .filter(versions::isUnsupported)
            .filter(node ->
                updater.isConnected(node)
                    || (!node.equals(command.leaving()) && !command.isForced()))
            .toList();
    if (!older.isEmpty()) {
      return Optional.of(
          "%s runs an older release that is no longer supported%nhint: upgrade all nodes first"
              .formatted(String.join(", ", older)));
    }
    List<String> offline =
        list.names().stream()
            .filter(node -> !node.equals(command.leaving()) && !updater.isConnected(node))
            .toList();
    return offline.isEmpty() || command.skipsOffline()
        ? Optional.empty()
        : Optional.of(
            "%s is unreachable, and would miss the change%nhint: start it, or use `--skip-offline`; it must then return with this release or a later one"
                .formatted(String.join(", ", offline)));
  }
}
