package dev.drover.daemon.simulation;

import dev.drover.transport.peer.PeerRole;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Remembers what has truly happened to each node, as far as it decides whether the node may act.
 */
final class MemberHistory {
  final PartnerSilences silences;

  private final SimulatedCluster cluster;

  /** The boots in which a member has led or followed, and was not shut down since. */
  private final Map<String, Integer> bootsWithContact = new HashMap<>();

  private final Map<String, Integer> secondsWithLeader = new HashMap<>();

  /** For how many seconds the latest daemon of each node has reached a leader without a break. */
  private final Map<String, Integer> secondsInCluster = new HashMap<>();

  private final Set<String> absentNodes = new HashSet<>();

  /** The members whose log a fault has destroyed, and that have not received one since. */
  private final Set<String> wipedMembers = new HashSet<>();

  /** The nodes that were asked to shut down, and whether a service was unmanaged until the end. */
  private final Map<String, Boolean> shutdowns = new HashMap<>();

  /** The members that could not write or replicate, and have not followed a leader since. */
  private final Set<String> hinderedVoters = new HashSet<>();

  private final Set<String> formerVoters = new HashSet<>();

  private String lastLeader = "n1";

  MemberHistory(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.silences = new PartnerSilences(cluster, this);
  }

  /** Is called once a second. */
  void observe() {
    for (String name : cluster.nodes.voterNames()) {
      observeContact(cluster.machine(name));
    }
    silences.observe();
    Optional<SimulatedMachine> leader = cluster.partitions.elected();
    boolean isLed = leader.isPresent();
    leader.ifPresent(elected -> lastLeader = elected.name);
    for (SimulatedMachine machine : cluster.machines()) {
      if (shutdowns.containsKey(machine.name)) {
        observeShutdown(machine);
      }
      if (!machine.isRunning() || !cluster.network.isConnected(lastLeader, machine.name)) {
        absentNodes.add(machine.name);
      } else if (isLed && absentNodes.remove(machine.name)) {
        secondsInCluster.put(machine.name, 1);
      } else if (isLed) {
        secondsInCluster.merge(machine.name, 1, Integer::sum);
      }
    }
  }

  private void observeShutdown(SimulatedMachine machine) {
    if (machine.isRunning() && !machine.process().isEnding && !wasBrieflyInCluster(machine.name)) {
      shutdowns.remove(machine.name);
    } else if (machine.isRunning() && isAnyUnmanaged()) {
      shutdowns.put(machine.name, true);
    }
  }

  private boolean isAnyUnmanaged() {
    ClusterFile file = cluster.changes.file();
    return cluster.faults.ongoing.wasInMaintenanceWithin(Duration.ofSeconds(30))
        || !file.manages("web")
        || file.mayBlock();
  }

  private void observeContact(SimulatedMachine machine) {
    boolean hasLog = cluster.raft.hasLatestLog(machine.name);
    if (hasLog) {
      wipedMembers.remove(machine.name);
      formerVoters.add(machine.name);
    } else {
      bootsWithContact.remove(machine.name);
    }
    boolean hasLeader =
        machine.isRunning()
            && hasLog
            && machine.site.role() == PeerRole.MEMBER
            && cluster.raft.leadsOrFollows(machine.name);
    int seconds = hasLeader ? secondsWithLeader.getOrDefault(machine.name, 0) + 1 : 0;
    secondsWithLeader.put(machine.name, seconds);
    if (hasSteadyLeader(machine.name) && !machine.process().isEnding) {
      bootsWithContact.put(machine.name, machine.boot);
    }
    OngoingFaults faults = cluster.faults.ongoing;
    if (faults.isImpaired(machine.name) || faults.has(Step.Kind.BLOCK_REPLICATION)) {
      hinderedVoters.add(machine.name);
    } else if (hasSteadyLeader(machine.name)) {
      hinderedVoters.remove(machine.name);
    }
  }

  /** Whether a member has had the latest log and a leader for some seconds. */
  boolean hasSteadyLeader(String name) {
    return secondsWithLeader.getOrDefault(name, 0) >= 3;
  }

  /** Notes that a daemon has started. Its node joins again, even if it was never marked as lost. */
  void daemonStarted(String name) {
    secondsInCluster.remove(name);
  }

  /** Notes that an operator has shut a node down, after which it fences no absent member. */
  void shutDown(String name) {
    shutdowns.merge(name, isAnyUnmanaged(), Boolean::logicalOr);
    bootsWithContact.remove(name);
  }

  boolean wasShutDown(String name) {
    return shutdowns.containsKey(name);
  }

  boolean wasShutDownInMaintenance(String name) {
    return shutdowns.getOrDefault(name, false);
  }

  void logDestroyed(String name) {
    wipedMembers.add(name);
    bootsWithContact.remove(name);
  }

  /** Notes that a node was removed. If it is added again, it begins without a log. */
  void removed(String name) {
    formerVoters.remove(name);
  }

  boolean isWiped(String name) {
    return wipedMembers.contains(name);
  }

  /** Whether a member has had a log, and no fault has destroyed it. It may be outdated. */
  boolean mustHaveLog(String name) {
    return formerVoters.contains(name) && !wipedMembers.contains(name);
  }

  boolean mayHaveGivenUpVote(String name) {
    return hinderedVoters.contains(name);
  }

  boolean hasHadContact(SimulatedMachine member) {
    return Objects.equals(bootsWithContact.get(member.name), member.boot);
  }

  /** Whether a node may have been lost before it got the lease of its watchdog. */
  boolean wasBrieflyInCluster(String name) {
    return secondsInCluster.getOrDefault(name, 0) <= 10;
  }
}
