package dev.drover.daemon.simulation;

import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerRole;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Tells which running machines reach each other, and which of them have the votes to lead. */
final class Partitions {
  private final SimulatedCluster cluster;

  Partitions(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the machines with a running daemon, except those with a lasting impairment. */
  List<SimulatedMachine> healthyMachines() {
    return cluster.machines().stream()
        .filter(SimulatedMachine::isRunning)
        .filter(cluster.nodes::isListed)
        .filter(machine -> !cluster.faults.ongoing.isImpaired(machine.name))
        .toList();
  }

  /** Returns for each healthy machine those that it reaches, without repetitions. */
  List<List<SimulatedMachine>> groups() {
    List<SimulatedMachine> healthy = healthyMachines();
    return healthy.stream()
        .map(machine -> healthy.stream().filter(other -> reaches(machine, other)).toList())
        .distinct()
        .toList();
  }

  boolean reaches(SimulatedMachine one, SimulatedMachine other) {
    return one == other || cluster.network.isConnected(one.name, other.name);
  }

  /** Whether some machines reach only a part of their neighbours. */
  boolean areOverlapping() {
    return groups().stream().mapToInt(List::size).sum() > healthyMachines().size();
  }

  /** Returns the group that leads, or else one that has the votes or is one side of a pair. */
  Optional<List<SimulatedMachine>> survivors() {
    return groups().stream()
        .map(group -> group.stream().filter(machine -> !isStranded(machine, group)).toList())
        .filter(group -> electedIn(group).isPresent() || hasVotes(group))
        .max(
            Comparator.<List<SimulatedMachine>, Boolean>comparing(
                    group -> electedIn(group).isPresent())
                .thenComparing(
                    group -> group.stream().noneMatch(cluster.pairHistories::leadsOtherLog))
                .thenComparing(this::reachesPowerSwitch)
                .thenComparing(
                    group -> membersOf(group).stream().anyMatch(cluster.history::hasHadContact)));
  }

  boolean reachesPowerSwitch(List<SimulatedMachine> group) {
    return membersOf(group).stream()
        .anyMatch(member -> cluster.network.reachesPowerSwitch(member.name));
  }

  /** Whether a group can elect a leader; in a pair, after it has fenced the other member. */
  boolean hasVotes(List<SimulatedMachine> group) {
    List<SimulatedMachine> members = membersOf(group);
    if (cluster.nodes.isPair()) {
      return members.stream().anyMatch(member -> cluster.history.mustHaveLog(member.name));
    }
    return cluster.raft.isMajority(namesOf(group))
        // Only an absent leader may know that a vote was removed.
        && members.stream()
            .anyMatch(member -> cluster.raft.isMajorityKnownTo(member.name, namesOf(group)))
        && !lacksVotesForAddedMembers(members, group)
        && (group.stream().filter(machine -> machine.site.role() != PeerRole.WORKER).count() > 1
            || cluster.nodes.voterNames().size() == 1);
  }

  /** Whether a node has missed a change, and knows none of the members that could tell it. */
  boolean isStranded(SimulatedMachine machine, List<SimulatedMachine> group) {
    if (cluster.nodes.list().version() == 0) {
      return false;
    }
    NodeList own = machine.storedNodes();
    List<SimulatedMachine> informed =
        group.stream()
            .filter(other -> other.site.role() == PeerRole.MEMBER)
            .filter(other -> other.storedNodes().version() > own.version())
            .toList();
    return !informed.isEmpty()
        && informed.stream()
            .noneMatch(other -> own.member(other.name).equals(other.site.member(other.name)));
  }

  /**
   * Whether each member that has the latest voters lacks entries, or the vote of one that does not
   * know it.
   */
  private boolean lacksVotesForAddedMembers(
      List<SimulatedMachine> members, List<SimulatedMachine> group) {
    if (cluster.nodes.list().version() == 0 || electedIn(group).isPresent()) {
      return false;
    }
    List<SimulatedMachine> informed =
        members.stream().filter(member -> cluster.raft.hasLatestVoters(member.name)).toList();
    return informed.stream()
            .noneMatch(candidate ->
                cluster.raft.isMajority(
                    namesOf(
                        group.stream()
                            .filter(voter -> cluster.raft.canVoteFor(voter.name, candidate.name))
                            .toList())))
        && !informed.isEmpty();
  }

  static Set<String> namesOf(List<SimulatedMachine> group) {
    return group.stream()
        .map(machine -> machine.name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  static List<SimulatedMachine> membersOf(List<SimulatedMachine> group) {
    return group.stream().filter(machine -> machine.site.role() == PeerRole.MEMBER).toList();
  }

  /** Returns the member that the replication has made its leader. */
  Optional<SimulatedMachine> electedIn(List<SimulatedMachine> group) {
    return membersOf(group).stream()
        .filter(member -> member.isRunning() && cluster.raft.leads(member.name))
        .filter(member -> !owesMajorityToWipedMember(member))
        .findFirst();
  }

  /** The same among all machines. */
  Optional<SimulatedMachine> elected() {
    return electedIn(List.copyOf(cluster.machines()));
  }

  /** A member without a log keeps a leader in its term, but lets it commit nothing. */
  private boolean owesMajorityToWipedMember(SimulatedMachine leader) {
    List<SimulatedMachine> reached =
        cluster.machines().stream()
            .filter(machine -> machine.isRunning() && reaches(leader, machine))
            .toList();
    List<SimulatedMachine> withLog =
        reached.stream().filter(machine -> !cluster.history.isWiped(machine.name)).toList();
    return withLog.size() < reached.size()
        && cluster.raft.isMajorityKnownTo(leader.name, namesOf(reached))
        && !cluster.raft.isMajorityKnownTo(leader.name, namesOf(withLog));
  }
}
