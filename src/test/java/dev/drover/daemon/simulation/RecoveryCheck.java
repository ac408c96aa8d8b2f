package dev.drover.daemon.simulation;

import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.state.ClusterStateMachine;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerRole;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what a cluster that has recovered would not show, in the true state of its machines. */
final class RecoveryCheck {
  private final SimulatedCluster cluster;
  private final Setup setup;

  RecoveryCheck(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.setup = cluster.setup;
  }

  /** Finds a service that a member has not stopped although it knows that it has no quorum. */
  Optional<String> findServiceWithoutQuorum(List<SimulatedMachine> group) {
    if (cluster.nodes.isPair()
        || cluster.machines().stream().anyMatch(this::isImpaired)
        || cluster.raft.isMajority(Partitions.namesOf(group))) {
      return Optional.empty();
    }
    return group.stream()
        .filter(machine ->
            cluster.raft.hasLatestLog(machine.name) && !machine.services.hasFailedToStop())
        .filter(this::stopsWithoutQuorum)
        .flatMap(machine ->
            Stream.concat(setup.services().stream(), Stream.of(Setup.VM))
                .filter(service -> machine.services.state(service).isActive())
                .map(service -> service + " runs on " + machine.name + " without quorum"))
        .findFirst();
  }

  /** Whether the configuration that has reached a member lets it stop all its services. */
  private boolean stopsWithoutQuorum(SimulatedMachine machine) {
    if (cluster.raft.entriesOf(machine.name).isEmpty()) {
      return true;
    }
    ClusterStateMachine stored = cluster.logs.replay(machine.name);
    ClusterFile file = cluster.changes.fileWithText(stored.snapshot().configurationText());
    return !Operator.isInMaintenance(stored.state(), machine.name)
        && file.manages("web")
        && !file.mayBlock()
        && file.option("no-quorum-policy", "stop").equals("stop");
  }

  private boolean isImpaired(SimulatedMachine machine) {
    return cluster.faults.ongoing.isImpaired(machine.name);
  }

  /** Finds a problem of the healthy machines that have the votes. An impaired one may lead them. */
  Optional<String> findProblem(List<SimulatedMachine> group) {
    List<SimulatedMachine> impaired = cluster.machines().stream().filter(this::isImpaired).toList();
    Stream<SimulatedMachine> elected =
        Stream.concat(group.stream(), impaired.stream())
            .filter(machine -> cluster.raft.leads(machine.name));
    SimulatedMachine leader = LeaderCheck.findDeciding(elected).orElse(null);
    if (leader == null) {
      return Optional.of("no member of " + Partitions.namesOf(group) + " leads");
    }
    ClusterState state = cluster.logs.replay(leader.name).state();
    if (!impaired.isEmpty()) {
      // An impaired machine may be fenced again and again, or keep others from their votes.
      return setup.singleServices().stream()
          .filter(service -> !isApartFromWeb(service))
          .filter(service -> countExpected(service, hosts(group, state)) > 0)
          .filter(
              service -> cluster.machines().stream().noneMatch(each -> each.services.runs(service)))
          .map(service -> service + " runs nowhere")
          .findFirst();
    }
    return findMembershipProblem(group, state)
        .or(() -> findServiceProblem(group, state))
        .or(() -> cluster.restarts.findMissingRestart(group))
        .or(() -> LeaderCheck.findPendingAction(leader, resourcesOfCutOffGuests(group)));
  }

  /** A guest that cannot connect is started again and again. */
  private Set<String> resourcesOfCutOffGuests(List<SimulatedMachine> group) {
    return cluster.machines().stream()
        .filter(guest -> setup.isGuest(guest.name))
        .filter(guest ->
            group.stream().noneMatch(other -> cluster.network.isLinked(other.name, guest.name)))
        .flatMap(guest -> Stream.of(guest.name, Setup.VM))
        .collect(Collectors.toSet());
  }

  private Optional<String> findMembershipProblem(List<SimulatedMachine> group, ClusterState state) {
    NodeList list = cluster.nodes.list();
    if (list.change() != null
        && list.names().stream()
            .allMatch(name ->
                Partitions.namesOf(group).contains(name)
                    || list.isIn(NodeList.Phase.LEAVING, name))) {
      return Optional.of("the change does not end: " + list.change().describe());
    }
    if (state.status().nodes().stream().anyMatch(node -> list.wasRemoved(node.name()))) {
      return Optional.of("the status of a removed node is kept");
    }
    for (SimulatedMachine machine : group) {
      if (machine.process().isEnding && !list.isIn(NodeList.Phase.LEAVING, machine.name)) {
        return Optional.of("the daemon of " + machine.name + " does not end");
      }
      // The other member may have a later takeover, of which this one cannot know while it is
      // alone.
      boolean isAloneAfterTakeover =
          group.size() == 1 && cluster.pairHistories.leadsAfterTakeover(machine);
      if (machine.site.role() != PeerRole.WORKER
          && !cluster.raft.hasLatestLog(machine.name)
          && !isAloneAfterTakeover) {
        return Optional.of(machine.name + " has no vote");
      }
    }
    return Optional.empty();
  }

  /** Returns the nodes of a group that can run services, by the state in a stored log. */
  List<SimulatedMachine> hosts(List<SimulatedMachine> group, ClusterState state) {
    List<SimulatedMachine> hosts =
        group.stream()
            .filter(machine -> !hasLeftForGood(machine, state))
            .filter(machine -> machine.site.role() != PeerRole.WITNESS)
            .filter(machine -> !Operator.isInStandby(state, machine.name))
            .toList();
    // Remote and guest nodes run services only while another node can host their connections.
    return setup.connections().containsAll(Partitions.namesOf(hosts)) ? List.of() : hosts;
  }

  /** A node that is being removed does not join again. */
  private boolean hasLeftForGood(SimulatedMachine machine, ClusterState state) {
    return cluster.nodes.list().isIn(NodeList.Phase.LEAVING, machine.name)
        && state.status().findNode(machine.name).filter(NodeState::belongsToCluster).isEmpty()
        && setup.services().stream()
            .noneMatch(service -> machine.services.state(service).isActive());
  }

  private Optional<String> findServiceProblem(List<SimulatedMachine> group, ClusterState state) {
    List<SimulatedMachine> nodes = hosts(group, state);
    if (!nodes.isEmpty() && isGuestMissing(group)) {
      return Optional.of("the machine of the guest node does not run");
    }
    ClusterFile file = cluster.changes.file();
    for (String service : setup.services()) {
      long expected = countExpected(service, nodes);
      List<SimulatedMachine> hosts =
          group.stream().filter(node -> node.services.runs(service)).toList();
      if (hosts.size() != expected) {
        return Optional.of(
            "%s runs on %d nodes, expected %d".formatted(service, hosts.size(), expected));
      }
      for (SimulatedMachine host : hosts) {
        if (!nodes.contains(host) || !file.allows(service, host.name)) {
          return Optional.of(service + " runs on " + host.name + ", where it may not");
        }
        if (!host.services.isMonitored(service)) {
          return Optional.of(service + " is not monitored");
        }
      }
    }
    return Optional.empty();
  }

  /** Returns on how many of some usable nodes a service must run. */
  long countExpected(String service, List<SimulatedMachine> nodes) {
    ClusterFile file = cluster.changes.file();
    long allowed = nodes.stream().filter(node -> file.allows(service, node.name)).count();
    if (!file.wants(service)) {
      return 0;
    } else if (setup.clonedServices().contains(service)) {
      return allowed;
    }
    long taken = isApartFromWeb(service) ? countExpected("web", nodes) : 0;
    return allowed > taken ? 1 : 0;
  }

  private static boolean isApartFromWeb(String service) {
    return service.equals("spare") || service.equals("vip2");
  }

  /** Whether the guest's machine is off, although it could connect to the group. */
  private boolean isGuestMissing(List<SimulatedMachine> group) {
    return cluster.machines().stream()
        .anyMatch(guest ->
            setup.isGuest(guest.name)
                && !cluster.hypervisor.supplies(guest.name)
                && !cluster.partitions.isStranded(guest, group)
                && group.stream()
                    .allMatch(other -> cluster.network.isConnected(other.name, guest.name)));
  }
}
