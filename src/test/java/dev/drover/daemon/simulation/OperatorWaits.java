package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.model.status.ClusterState;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerRole;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the {@link Wait} for an operator that applies to the true state of the machines. */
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
  record Waiting(Wait reason, Remedy remedy, List<SimulatedMachine> members) {}

  private final SimulatedCluster cluster;
  private final Setup setup;
  private final Partitions partitions;
  private final StoredLogs logs;

  OperatorWaits(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.setup = cluster.setup;
    this.partitions = cluster.partitions;
    this.logs = cluster.logs;
  }

  Optional<Waiting> find() {
    List<SimulatedMachine> group = partitions.survivors().orElse(null);
    List<SimulatedMachine> survivors =
        partitions.healthyMachines().stream().filter(this::hasLostChangingPartner).toList();
    if (group == null && !survivors.isEmpty()) {
      return wait(Wait.CHANGE_OF_NODES, Remedy.CONFIRMATION, survivors);
    } else if (group == null || partitions.areOverlapping()) {
      Wait reason = group == null ? Wait.NO_MAJORITY : Wait.PARTIAL_NETWORK;
      return Optional.of(new Waiting(reason, Remedy.REPAIR, List.of()));
    }
    return findWaitOf(group);
  }

  /** Finds why a group that has the votes need not recover. */
  Optional<Waiting> findWaitOf(List<SimulatedMachine> group) {
    List<SimulatedMachine> members = Partitions.membersOf(group);
    OngoingFaults faults = cluster.faults.ongoing;
    List<SimulatedMachine> impaired =
        cluster.machines().stream().filter(machine -> faults.isImpaired(machine.name)).toList();
    Optional<SimulatedMachine> elected =
        partitions.electedIn(group).or(() -> partitions.electedIn(impaired));
    boolean isLed = elected.isPresent();
    List<SimulatedMachine> absent =
        cluster.machines().stream()
            .filter(machine -> cluster.nodes.isListed(machine) && !group.contains(machine))
            .toList();
    List<SimulatedMachine> withLog =
        members.stream().filter(member -> cluster.history.mustHaveLog(member.name)).toList();
    boolean isAlone = !isLed && cluster.nodes.isPair() && withLog.size() == 1;
    boolean isPartnerImpaired =
        Partitions.membersOf(absent).stream()
            .anyMatch(partner ->
                partner.isOn()
                    && faults.isImpaired(partner.name)
                    && members.stream()
                        .allMatch(member -> cluster.network.isLinked(member.name, partner.name)));
    boolean isInMaintenance =
        !cluster.changes.file().manages("web")
            || elected.filter(this::hasStoredMaintenanceOfNode).isPresent();
    boolean cannotFence =
        lacksDevice(members, absent) || !partitions.reachesPowerSwitch(isAlone ? withLog : group);
    if (faults.has(Kind.AGENT_FAILS, Kind.AGENT_HANGS)) {
      return wait(Wait.FAILING_AGENT, Remedy.REPAIR, members);
    } else if (isLed && !cluster.nodes.isPair() && needsUnusableVote(group, impaired)) {
      return wait(Wait.NO_MAJORITY, Remedy.REPAIR, members);
    } else if (isLed && impaired.stream().anyMatch(this::isOnlyVoterWithHungDisk)) {
      return wait(Wait.ONLY_VOTER_HANGS, Remedy.REPAIR, members);
    } else if (isAlone && !cluster.history.hasHadContact(withLog.get(0))) {
      return wait(
          Wait.BOOTED_ALONE,
          isPartnerImpaired ? Remedy.CONFIRMATION_OR_REPAIR : Remedy.CONFIRMATION,
          withLog);
    } else if (isAlone
        && !isPartnerImpaired
        && cluster.history.mayHaveGivenUpVote(withLog.get(0).name)) {
      // If it has kept its vote after all, it waits for its network first.
      Remedy remedy =
          lacksNetwork(withLog) ? Remedy.CONFIRMATION_OR_RECONNECTION : Remedy.CONFIRMATION;
      return wait(Wait.NO_VOTE, remedy, withLog);
    } else if (isAlone && (cannotFence || isAllInMaintenance(withLog.get(0)))) {
      Remedy remedy = Remedy.CONFIRMATION;
      if (isPartnerImpaired && faults.has(Kind.BLOCK_REPLICATION)) {
        remedy = Remedy.CONFIRMATION_OR_UNBLOCKING;
      } else if (lacksNetwork(withLog)) {
        remedy = Remedy.CONFIRMATION_OR_RECONNECTION;
      }
      return wait(cannotFence ? lackOfFencing() : Wait.PAIR_IN_MAINTENANCE, remedy, withLog);
    } else if (isAlone && mustDoubtItsLog(withLog.get(0))) {
      return wait(Wait.EMPTIED_PARTNER, Remedy.CONFIRMATION, withLog);
    } else if (!isLed && hasBootedWithoutFormerPartner(members)) {
      return wait(Wait.BOOTED_ALONE, Remedy.CONFIRMATION_OR_REPAIR, members);
    } else if (isLed && isInMaintenance) {
      return wait(Wait.STANDBY_OR_MAINTENANCE, Remedy.END_OF_MAINTENANCE, members);
    } else if (cannotFence) {
      return wait(lackOfFencing(), Remedy.CONFIRMATION_OR_REPAIR, members);
    } else if (isLed && absent.stream().anyMatch(this::lacksLease)) {
      return wait(Wait.NO_LEASE, Remedy.CONFIRMATION_OR_REPAIR, members);
    } else if (isLed && absent.stream().anyMatch(this::wasRemovedInMaintenance)) {
      return wait(Wait.CHANGE_OF_NODES, Remedy.CONFIRMATION, members);
    } else if (isLed && absent.stream().anyMatch(this::keepsShutdownLock)) {
      return wait(Wait.SHUTDOWN_LOCK, Remedy.REPAIR, members);
    }
    return Optional.empty();
  }

  /** A member that may take over without fencing accepts the loss of changes anyway. */
  private boolean mustDoubtItsLog(SimulatedMachine member) {
    return cluster.history.silences.hasMetEmptiedPartner(member.name)
        && !(setup.has(Feature.SAFE_TWICE) && storedFile(member).marksAllServices());
  }

  private Wait lackOfFencing() {
    return setup.has(Feature.SAFE_TWICE) ? Wait.PAIR_WITHOUT_FENCING : Wait.FENCING_FAILS;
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
    boolean lacksMark = members.stream().anyMatch(member -> !storedFile(member).marksAllServices());
    return (lacksMark && !absent.isEmpty())
        || absent.stream().anyMatch(machine -> machine.isOn() && machine.cannotWork());
  }

  private static Optional<Waiting> wait(
      Wait reason, Remedy remedy, List<SimulatedMachine> members) {
    return Optional.of(new Waiting(reason, remedy, members));
  }

  /** Whether a member's log is amid a change of voters, and its partner is off or has no log. */
  private boolean hasLostChangingPartner(SimulatedMachine machine) {
    return machine.site.role() == PeerRole.MEMBER
        && cluster.machines().stream()
            .filter(
                other -> other != machine && cluster.raft.isChangingPair(machine.name, other.name))
            .anyMatch(other -> !other.isOn() || cluster.history.isWiped(other.name));
  }

  private boolean isOnlyVoterWithHungDisk(SimulatedMachine machine) {
    return machine.isDiskHung() && cluster.raft.isOnlyVoter(machine.name);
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
        // The change may not be committed, but a member without a leader assumes that it is.
        || storedFile(member).option("maintenance-mode", "false").equals("true")
        || hasStoredMaintenanceOfNode(member);
  }

  private ClusterFile storedFile(SimulatedMachine member) {
    return cluster.changes.fileWithText(logs.replay(member.name).snapshot().configurationText());
  }

  private boolean hasStoredMaintenanceOfNode(SimulatedMachine member) {
    ClusterState state = logs.replay(member.name).state();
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
