package dev.drover.daemon.simulation;

import dev.drover.transport.peer.PeerRole;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Remembers which member of a pair has met its partner with an empty disk after the two were apart.
 * It cannot know whether an operator has let the partner continue alone meanwhile.
 */
final class PartnerSilences {
  /** A daemon that is missed at no more observations has merely restarted. */
  private static final int RESTART_SECONDS = 5;

  private final SimulatedCluster cluster;
  private final MemberHistory history;
  private final Map<String, Integer> secondsWithoutDaemon = new HashMap<>();

  /** The members that were apart from their partner, and have not shared a log with it since. */
  private final Set<String> apartMembers = new HashSet<>();

  /** The members without a log that do not even have a damaged one, which would tell its epoch. */
  private final Set<String> emptiedMembers = new HashSet<>();

  private final Set<String> doubtingMembers = new HashSet<>();

  PartnerSilences(SimulatedCluster cluster, MemberHistory history) {
    this.cluster = cluster;
    this.history = history;
  }

  /** Is called once a second. */
  void observe() {
    emptiedMembers.removeIf(name -> !history.isWiped(name));
    List<SimulatedMachine> members =
        cluster.nodes.voterNames().stream()
            .map(cluster::machine)
            .filter(machine -> machine.site.role() == PeerRole.MEMBER)
            .toList();
    for (SimulatedMachine member : members) {
      int seconds = secondsWithoutDaemon.getOrDefault(member.name, 0);
      secondsWithoutDaemon.put(member.name, hasDaemon(member) ? 0 : seconds + 1);
    }
    if (members.size() == 2) {
      observe(members.get(0), members.get(1));
      observe(members.get(1), members.get(0));
    } else {
      apartMembers.clear();
      doubtingMembers.clear();
    }
  }

  private void observe(SimulatedMachine member, SimulatedMachine partner) {
    if (cluster.raft.isOnlyVoter(member.name)) {
      endSilence(member);
    } else if (!member.isRunning() || isSilent(partner, member)) {
      apartMembers.add(member.name);
    } else if (history.hasSteadyLeader(member.name) && history.hasSteadyLeader(partner.name)) {
      endSilence(member);
    } else if (apartMembers.contains(member.name)
        && partner.isRunning()
        && emptiedMembers.contains(partner.name)) {
      doubtingMembers.add(member.name);
    }
  }

  private boolean isSilent(SimulatedMachine partner, SimulatedMachine listener) {
    boolean isPaused = hasDaemon(partner) && !partner.isRunning();
    return !partner.isOn()
        || !cluster.network.isConnected(listener.name, partner.name)
        || isPaused
        || partner.cannotWork()
        || secondsWithoutDaemon.getOrDefault(partner.name, 0) > RESTART_SECONDS;
  }

  private static boolean hasDaemon(SimulatedMachine machine) {
    DaemonProcess process = machine.process();
    return process != null && process.daemon != null;
  }

  private void endSilence(SimulatedMachine member) {
    apartMembers.remove(member.name);
    doubtingMembers.remove(member.name);
  }

  void diskEmptied(String name) {
    emptiedMembers.add(name);
  }

  boolean hasMetEmptiedPartner(String name) {
    return doubtingMembers.contains(name);
  }
}
