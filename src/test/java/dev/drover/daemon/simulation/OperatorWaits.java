package dev.drover.daemon.simulation;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.model.status.ClusterState;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.NodeList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds, in the true state of the machines, the waits for an operator that docs/guarantees.md lists
 * or links to.
 */
final class OperatorWaits {
  /** What ends a wait. */
  enum Remedy {
    /** The {@code fence confirm} that {@code status} prints. No machine is repaired. */
    CONFIRMATION,
    /** The same if {@code status} prints one, or else a repair. */
    CONFIRMATION_OR_REPAIR,
    /** A confirmation, or the end of the block if {@code status} advises to test replication. */
    CONFIRMATION_OR_UNBLOCKING,

    /** A confirmation, or a repair if {@code status} advises to ping the address that is silent. */
    CONFIRMATION_OR_RECONNECTION,

    /** All faults end, and all machines run again. */
    REPAIR,
    /** The commands with which {@code status} says that maintenance ends. */
    END_OF_MAINTENANCE
  }

  /** A wait, and the members that an operator asks for their status. */
  record Wait(String reason, Remedy remedy, List<SimulatedMachine> members) {}

  private final SimulatedCluster cluster;
  private final Setup setup;
  private final Partitions partitions;

  OperatorWaits(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.setup = cluster.setup;
    this.partitions = cluster.partitions;
  }

  Optional<Wait> find() {
    List<SimulatedMachine> group = partitions.survivors().orElse(null);
    List<SimulatedMachine> survivors =
        partitions.healthyMachines().stream().filter(this::hasLostChangingPartner).toList();
    if (group == null && !survivors.isEmpty()) {
      return wait("one of a pair was lost in a change of voters", Remedy.CONFIRMATION, survivors);
    } else if (group == null || partitions.areOverlapping()) {
      String reason = group == null ? "votes are missing" : "the partitions overlap";
      return Optional.of(new Wait(reason, Remedy.REPAIR, List.of()));
    }
    return findWaitOf(group);
  }

  /** Finds why a group that has the votes need not recover. */
  Optional<Wait> findWaitOf(List<SimulatedMachine> group) {
    List<SimulatedMachine> members = Partitions.membersOf(group);
    OngoingFaults faults = cluster.faults.ongoing;
    List<SimulatedMachine> impaired =
        cluster.machines().stream().filter(machine -> faults.isImpaired(machine.name)).toList();
    boolean isLed = Partitions.leaderIn(group).or(() -> Partitions.leaderIn(impaired)).isPresent();
    List<SimulatedMachine> absent =
        cluster.machines().stream()
            .filter(machine -> cluster.nodes.isListed(machine) && !group.contains(machine))
            .toList();
    List<SimulatedMachine> withLog =
        members.stream().filter(member -> cluster.history.mustHaveLog(member.name)).toList();
    boolean isAlone = !isLed && cluster.nodes.isPair() && withLog.size() == 1;
    boolean isPartnerImpaired =
        Partitions.membersOf(absent).stream()
            .anyMatch(
                partner ->
                    partner.isOn()
                        && faults.isImpaired(partner.name)
                        && members.stream()
                            .allMatch(
                                member -> cluster.network.isLinked(member.name, partner.name)));
    boolean isInMaintenance =
        !cluster.changes.file().manages("web")
            || Partitions.leaderIn(group)
                .or(() -> Partitions.leaderIn(impaired))
                .filter(leader -> hasNodeInMaintenance(leader.state()))
                .isPresent();
    boolean cannotFence =
        lacksDevice(members, absent) || !partitions.reachesPowerSwitch(isAlone ? withLog : group);
    if (faults.has(Kind.AGENT_FAILS, Kind.AGENT_HANGS)) {
      return wait("an agent keeps failing", Remedy.REPAIR, members);
    } else if (isLed && !cluster.nodes.isPair() && needsUnusableVote(group, impaired)) {
      return wait("the leader needs a member that cannot store entries", Remedy.REPAIR, members);
    } else if (isLed && impaired.stream().anyMatch(OperatorWaits::isOnlyVoterWithHungDisk)) {
      return wait("the disk of the only voter hangs", Remedy.REPAIR, members);
    } else if (isAlone
        && !cluster.history.hasHadContact(withLog.get(0))
        && !isReadyToContinueAlone(withLog.get(0))) {
      return wait(
          "one of a pair has not been in the cluster",
          isPartnerImpaired ? Remedy.CONFIRMATION_OR_REPAIR : Remedy.CONFIRMATION,
          withLog);
    } else if (isAlone
        && !isPartnerImpaired
        && cluster.history.mayHaveGivenUpVote(withLog.get(0).name)) {
      // If it has kept its vote after all, it waits for its network first.
      Remedy remedy =
          lacksNetwork(withLog) ? Remedy.CONFIRMATION_OR_RECONNECTION : Remedy.CONFIRMATION;
      return wait("one of a pair has given up its vote", remedy, withLog);
    } else if (isAlone && (cannotFence || isAllInMaintenance(withLog.get(0)))) {
      Remedy remedy = Remedy.CONFIRMATION;
      if (isPartnerImpaired && faults.has(Kind.BLOCK_REPLICATION)) {
        remedy = Remedy.CONFIRMATION_OR_UNBLOCKING;
      } else if (lacksNetwork(withLog)) {
        remedy = Remedy.CONFIRMATION_OR_RECONNECTION;
      }
      return wait("one of a pair does not fence the other", remedy, withLog);
    } else if (!isLed && hasBootedWithoutFormerPartner(members)) {
      return wait("a pair grows or shrinks", Remedy.CONFIRMATION_OR_REPAIR, members);
    } else if (isLed && isInMaintenance) {
      return wait("maintenance", Remedy.END_OF_MAINTENANCE, members);
    } else if (cannotFence) {
      return wait("fencing fails", Remedy.CONFIRMATION_OR_REPAIR, members);
    } else if (isLed && absent.stream().anyMatch(this::lacksLease)) {
      return wait("a lost node has no lease", Remedy.CONFIRMATION_OR_REPAIR, members);
    } else if (isLed && absent.stream().anyMatch(this::wasRemovedInMaintenance)) {
      return wait("a leaving node may run unmanaged services", Remedy.CONFIRMATION, members);
    } else if (isLed && absent.stream().anyMatch(this::keepsShutdownLock)) {
      return wait("a node that was shut down keeps its resources", Remedy.REPAIR, members);
    }
    return Optional.empty();
  }

  private boolean lacksNetwork(List<SimulatedMachine> members) {
    return setup.has(Feature.NETWORK_CHECK) && !partitions.reachesPowerSwitch(members);
  }

  /** A pair without a device needs the mark on every service, and a partner that is silent. */
  private boolean lacksDevice(List<SimulatedMachine> members, List<SimulatedMachine> absent) {
    if (!setup.has(Feature.SAFE_TWICE)) {
      return cluster.faults.ongoing.has(
          Kind.DEVICE_FAILS, Kind.DEVICE_HANGS, Kind.DEVICE_ACTS_SILENTLY);
    }
    boolean lacksMark =
        members.stream()
            .flatMap(machine -> machine.member().stream())
            .map(running -> running.replicatedState().current().snapshot().configurationText())
            .anyMatch(text -> !cluster.changes.fileWithText(text).marksAllServices());
    return (lacksMark && !absent.isEmpty())
        || absent.stream().anyMatch(machine -> machine.isOn() && machine.cannotWork());
  }

  private static Optional<Wait> wait(String reason, Remedy remedy, List<SimulatedMachine> members) {
    return Optional.of(new Wait(reason, remedy, members));
  }

  /** Whether a member's log is amid a change of voters, and its partner is off or has no log. */
  private boolean hasLostChangingPartner(SimulatedMachine machine) {
    return machine.member().map(ClusterMember::replica).stream()
        .anyMatch(
            replica ->
                cluster.machines().stream()
                    .filter(other -> other != machine && replica.isChangingPairWith(other.name))
                    .anyMatch(other -> !other.isOn() || cluster.history.isWiped(other.name)));
  }

  /** The history counts a contact only after some seconds, but the member may do so at once. */
  private static boolean isReadyToContinueAlone(SimulatedMachine machine) {
    return !machine.process().isEnding
        && machine.member().map(ClusterMember::replica).stream()
            .anyMatch(replica -> replica.isComplete() && replica.continueAloneProblem().isEmpty());
  }

  private static boolean isOnlyVoterWithHungDisk(SimulatedMachine machine) {
    return machine.isDiskHung()
        && machine
            .member()
            .map(ClusterMember::replica)
            .filter(RaftReplica::isOnlyVoter)
            .isPresent();
  }

  /**
   * A member whose disk hangs keeps the leader in its term, but stores no entry. One whose daemon
   * keeps crashing elects a leader for moments only.
   */
  private boolean needsUnusableVote(List<SimulatedMachine> group, List<SimulatedMachine> impaired) {
    Predicate<SimulatedMachine> isUnusable =
        machine -> machine.isDiskHung() || !machine.daemonLifetimes.isEmpty();
    Stream<SimulatedMachine> writing =
        impaired.stream().filter(isUnusable.negate().and(SimulatedMachine::isOn));
    return impaired.stream().anyMatch(isUnusable)
        && !cluster.raft.isMajority(
            Partitions.namesOf(Stream.concat(group.stream(), writing).toList()));
  }

  /**
   * Whether only its watchdog could fence a node, which was lost right after it had joined, or was
   * shut down while it could leave services running.
   */
  private boolean lacksLease(SimulatedMachine node) {
    return setup.has(Feature.WATCHDOGS)
        && (cluster.history.wasBrieflyInCluster(node.name)
            || cluster.history.wasShutDownInMaintenance(node.name));
  }

  private boolean wasRemovedInMaintenance(SimulatedMachine node) {
    return cluster.nodes.list().isIn(NodeList.Phase.LEAVING, node.name)
        && cluster.history.wasShutDownInMaintenance(node.name);
  }

  private boolean keepsShutdownLock(SimulatedMachine node) {
    return cluster.changes.file().option("shutdown-lock", "false").equals("true")
        && cluster.history.wasShutDown(node.name);
  }

  /** Whether no resource is managed, so that nobody is fenced. */
  private boolean isAllInMaintenance(SimulatedMachine member) {
    return cluster.changes.file().option("maintenance-mode", "false").equals("true")
        || member.member().stream()
            // The change may not be committed, but a member without a leader assumes that it is.
            .map(running -> running.replicatedState().current().snapshot().configurationText())
            .map(cluster.changes::fileWithText)
            .anyMatch(file -> file.option("maintenance-mode", "false").equals("true"))
        || knowsOfMaintenance(member);
  }

  private boolean knowsOfMaintenance(SimulatedMachine member) {
    return member.member().stream()
        .map(running -> running.replicatedState().current().state())
        .anyMatch(this::hasNodeInMaintenance);
  }

  private boolean hasNodeInMaintenance(ClusterState state) {
    return setup.nodeNames().stream().anyMatch(node -> Operator.isInMaintenance(state, node));
  }

  /**
   * While a pair grows or shrinks, a member that has booted waits for the other one, as in any
   * pair.
   */
  private boolean hasBootedWithoutFormerPartner(List<SimulatedMachine> members) {
    NodeList list = cluster.nodes.list();
    List<String> voters =
        cluster.nodes.voterNames().stream()
            .filter(name -> !list.isIn(NodeList.Phase.AWAITED, name))
            .toList();
    List<String> pair =
        voters.size() == 2
            ? voters
            : voters.stream().filter(name -> !list.isChanging(name)).toList();
    List<SimulatedMachine> present =
        members.stream().filter(member -> pair.contains(member.name)).toList();
    return list.change() != null
        && pair.size() == 2
        && cluster.nodes.memberNames().containsAll(pair)
        && present.size() == 1
        && !cluster.history.hasHadContact(present.get(0));
  }
}
