package dev.drover.daemon.simulation;

import dev.drover.controller.ClusterController;
import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.NodeListUpdater;
import dev.drover.format.report.FailedOperation;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ResourceHistory;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerRole;
import dev.drover.virtual.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the cluster recovers when the faults have ended, even if a link or a minority stays
 * broken. The waits for an operator that it allows are listed in docs/guarantees.md.
 */
final class ProgressCheck {
  /** After this time without a fault, the operator cleans up services whose agents have failed. */
  static final Duration CLEANUP_TIME = Duration.ofSeconds(75);

  /** After this time without a fault, the cluster must have recovered. */
  static final Duration RECOVERY_TIME = Duration.ofSeconds(150);

  /** The cluster may use this time more while it changes services or fences. */
  private static final Duration MAX_EXTENSION = Duration.ofSeconds(240);

  /** A service may be down for so long before {@code status} must report an error. */
  private static final long SILENT_MILLIS = 120_000;

  /** After a fault, a service may still be starting for so long. */
  private static final long START_MILLIS = 30_000;

  /** The same if the machine of a guest node may have to move and boot first. */
  private static final long GUEST_START_MILLIS = 75_000;

  private final SimulatedCluster cluster;
  private final Setup setup;
  private final VirtualTime time;

  /** The boots in which a member has led or followed, and was not shut down since. */
  private final Map<String, Integer> bootsWithContact = new HashMap<>();

  private final Map<String, Integer> secondsWithLeader = new HashMap<>();

  /** For how many seconds each node has reached the leader since it last joined. */
  private final Map<String, Integer> secondsInCluster = new HashMap<>();

  private final Set<String> absentNodes = new HashSet<>();

  private long lastFaultMillis;
  private long lastActivityMillis;
  private long webSeenMillis;
  private boolean isCleanedUp;
  private boolean isChecked;

  ProgressCheck(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.setup = cluster.setup;
    this.time = cluster.time;
  }

  /** Notes that a fault has begun or ended. */
  void disturbed() {
    lastFaultMillis = time.millis();
    isCleanedUp = false;
    isChecked = false;
  }

  /** Notes that an agent changes a service. */
  void serviceChanging() {
    lastActivityMillis = time.millis();
  }

  /** Whether the state after the last fault was checked. */
  boolean isChecked() {
    return isChecked;
  }

  /** Is called once a second. */
  void observe() {
    observeContact();
    observeMembership();
    checkStatusReportsOutage();
    long calmMillis = time.millis() - lastFaultMillis;
    if (!isCleanedUp && calmMillis >= CLEANUP_TIME.toMillis()) {
      isCleanedUp = cluster.operator.cleanUpFailures();
    }
    if (isChecked || calmMillis < RECOVERY_TIME.toMillis()) {
      return;
    }
    Optional<String> problem =
        cluster.faults.isHinderingRecovery() ? Optional.empty() : findProblem();
    boolean isWorking =
        time.millis() - lastActivityMillis < RECOVERY_TIME.toMillis()
            && calmMillis < RECOVERY_TIME.plus(MAX_EXTENSION).toMillis();
    if (problem.isPresent() && !isWorking) {
      throw new Violation(Violation.Guarantee.PROGRESS, time, problem.get());
    }
    isChecked = problem.isEmpty();
  }

  private void observeContact() {
    for (String name : cluster.nodes.memberNames()) {
      SimulatedMachine machine = cluster.machine(name);
      boolean hasLeader =
          machine.isRunning()
              && cluster.raft.hasLatestLog(name)
              && machine.member().map(ClusterMember::replica).map(RaftReplica::leader).isPresent();
      secondsWithLeader.merge(name, 0, (seconds, none) -> hasLeader ? seconds + 1 : 0);
      DaemonProcess process = machine.process();
      if (secondsWithLeader.get(name) >= 3 && process != null && !process.isEnding) {
        bootsWithContact.put(name, machine.boot);
      }
    }
  }

  private void observeMembership() {
    for (NodeState node :
        cluster.activeLeader().map(leader -> leader.state().status().nodes()).orElse(List.of())) {
      if (!"true".equals(node.membershipStatus())) {
        absentNodes.add(node.name());
      } else if (absentNodes.remove(node.name())) {
        secondsInCluster.put(node.name(), 1);
      } else if (cluster.machine(node.name()).isRunning()
          && cluster.network.isConnected(cluster.lastLeader(), node.name())) {
        secondsInCluster.merge(node.name(), 1, Integer::sum);
      }
    }
  }

  /**
   * Whether only its watchdog could fence a node, which was lost right after it had joined, or has
   * left services running.
   */
  private boolean isAwayWithoutLease(NodeState node, List<SimulatedMachine> group) {
    return setup.has(Setup.Feature.WATCHDOGS)
        && !namesOf(group).contains(node.name())
        && node.selfFencingTimeMs() == 0
        && (node.hasLeftWithRunningResources()
            || ("false".equals(node.membershipStatus())
                && "member".equals(node.expected())
                && secondsInCluster.getOrDefault(node.name(), 0) <= 3));
  }

  /** Notes that a daemon has started. Its node joins again, even if it was never marked as lost. */
  void daemonStarted(String name) {
    secondsInCluster.remove(name);
  }

  /** Notes that an operator has shut a node down, after which it fences no absent member. */
  void shutDown(String name) {
    bootsWithContact.remove(name);
  }

  private Optional<String> findProblem() {
    List<SimulatedMachine> running =
        cluster.machines().stream()
            .filter(SimulatedMachine::isRunning)
            .filter(cluster.nodes::isListed)
            .toList();
    Set<List<SimulatedMachine>> groups = new LinkedHashSet<>();
    running.forEach(
        machine ->
            groups.add(
                running.stream()
                    .filter(
                        other ->
                            other == machine
                                || cluster.network.isConnected(machine.name, other.name))
                    .toList()));
    if (groups.stream().mapToInt(List::size).sum() > running.size()) {
      // Some machines reach only a part of their neighbours, so the leader may fence them for ever.
      return Optional.empty();
    }

    Optional<List<SimulatedMachine>> survivors =
        groups.stream()
            .map(group -> group.stream().filter(machine -> !isStranded(machine, group)).toList())
            .filter(this::mustLead)
            .max(Comparator.comparing(group -> leaderIn(group).isPresent()));
    return survivors
        .flatMap(this::findProblem)
        .or(
            () ->
                groups.stream()
                    .flatMap(group -> findServiceWithoutQuorum(group).stream())
                    .findFirst());
  }

  /** Finds a service that a member has not stopped although it knows that it has no quorum. */
  private Optional<String> findServiceWithoutQuorum(List<SimulatedMachine> group) {
    return cluster.nodes.isPair() || cluster.raft.isMajority(namesOf(group))
        ? Optional.empty()
        : group.stream()
            .filter(
                machine ->
                    cluster.raft.hasLatestLog(machine.name) && !machine.services.hasFailedToStop)
            .filter(
                machine ->
                    !machine
                        .member()
                        .map(
                            member ->
                                Operator.isInMaintenance(
                                    member.replicatedState().current().state(), machine.name))
                        .orElse(false))
            .flatMap(
                machine ->
                    Stream.concat(setup.services().stream(), Stream.of(Setup.VM))
                        .filter(service -> machine.services.state(service).isActive())
                        .map(service -> service + " runs on " + machine.name + " without quorum"))
            .findFirst();
  }

  /** Whether a node has missed a change, and knows none of the members that could tell it. */
  boolean isStranded(SimulatedMachine machine, List<SimulatedMachine> group) {
    if (cluster.nodes.list().version() == 0) {
      return false;
    }
    NodeList own = machine.knownNodes();
    List<SimulatedMachine> informed =
        group.stream()
            .filter(other -> other.site.role() == PeerRole.MEMBER)
            .filter(other -> other.knownNodes().version() > own.version())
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
    if (cluster.nodes.list().version() == 0 || leaderIn(group).isPresent()) {
      return false;
    }
    List<SimulatedMachine> informed =
        members.stream().filter(member -> cluster.raft.hasLatestVoters(member.name)).toList();
    return informed.stream()
            .noneMatch(
                candidate ->
                    cluster.raft.isMajority(
                        namesOf(
                            group.stream()
                                .filter(
                                    voter -> cluster.raft.canVoteFor(voter.name, candidate.name))
                                .toList())))
        && !informed.isEmpty();
  }

  private static Set<String> namesOf(List<SimulatedMachine> group) {
    return group.stream().map(machine -> machine.name).collect(Collectors.toSet());
  }

  private boolean mustLead(List<SimulatedMachine> group) {
    List<SimulatedMachine> members =
        group.stream().filter(machine -> machine.site.role() == PeerRole.MEMBER).toList();
    if (members.stream().noneMatch(this::canFence) || hasBootedWithoutFormerPartner(members)) {
      return false;
    }
    if (cluster.nodes.isPair()) {
      SimulatedMachine first = members.get(0);
      return members.size() == 2
          || (cluster.raft.hasLatestLog(first.name)
              && Objects.equals(bootsWithContact.get(first.name), first.boot)
              && !isAllInMaintenance(first));
    }
    return cluster.raft.isMajority(namesOf(group))
        // Only an absent leader may know that a vote was removed.
        && members.stream()
            .anyMatch(member -> cluster.raft.isMajorityKnownTo(member.name, namesOf(group)))
        && !lacksVotesForAddedMembers(members, group)
        && (group.stream().filter(machine -> machine.site.role() != PeerRole.WORKER).count() > 1
            || cluster.nodes.voterNames().size() == 1);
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
        && !Objects.equals(bootsWithContact.get(present.get(0).name), present.get(0).boot);
  }

  /** Whether a member knows of no resource that is managed, so that it fences nobody. */
  private static boolean isAllInMaintenance(SimulatedMachine machine) {
    return machine
        .member()
        .map(member -> member.replicatedState().current().state())
        .filter(
            state ->
                SimulatedCluster.SCHEDULER
                    .decide(state, Instant.parse("2026-01-01T00:00:00Z"))
                    .assessment()
                    .primitives()
                    .allMatch(ResourceAssessment::maintenance))
        .isPresent();
  }

  /** In a pair, only a member with a log fences the other one. */
  private boolean canFence(SimulatedMachine member) {
    return cluster.network.reachesPowerSwitch(member.name)
        && (!cluster.nodes.isPair() || cluster.raft.hasLatestLog(member.name));
  }

  private static Optional<ActiveLeader> leaderIn(List<SimulatedMachine> group) {
    return group.stream()
        .flatMap(machine -> machine.member().map(ClusterMember::activeLeader).stream())
        .findFirst();
  }

  private Optional<String> findProblem(List<SimulatedMachine> group) {
    ClusterController controller =
        leaderIn(group).map(ActiveLeader::clusterController).orElse(null);
    if (controller == null) {
      return Optional.of("no member of " + new TreeSet<>(namesOf(group)) + " leads");
    }
    ClusterState state = controller.state();
    cluster.operator.checkChangesKept(state);
    checkFailuresAreReal(state);
    if (state.status().nodes().stream().anyMatch(node -> isAwayWithoutLease(node, group))) {
      return Optional.empty();
    }
    NodeList list = cluster.nodes.list();
    if (list.change() != null
        && list.names().stream()
            .allMatch(
                name -> namesOf(group).contains(name) || list.isIn(NodeList.Phase.LEAVING, name))) {
      return Optional.of("the change does not end: " + list.change().describe());
    }
    if (state.status().nodes().stream().anyMatch(node -> list.wasRemoved(node.name()))) {
      return Optional.of("the status of a removed node is kept");
    }
    for (SimulatedMachine machine : group) {
      if (machine.process().isEnding && !list.isIn(NodeList.Phase.LEAVING, machine.name)) {
        return Optional.of("the daemon of " + machine.name + " does not end");
      }
      if (machine.site.role() != PeerRole.WORKER && !cluster.raft.hasLatestLog(machine.name)) {
        return Optional.of(machine.name + " has no vote");
      }
    }
    // A node that is being removed does not join again.
    List<SimulatedMachine> joined =
        group.stream()
            .filter(
                machine ->
                    !list.isIn(NodeList.Phase.LEAVING, machine.name)
                        || !NodeListUpdater.runsNothing(state, machine.name))
            .toList();
    // Remote and guest nodes run services only while another node can host their connections.
    boolean hasHost =
        joined.stream()
            .anyMatch(
                machine ->
                    machine.site.role() != PeerRole.WITNESS
                        && !setup.connections().contains(machine.name)
                        && !Operator.isInStandby(state, machine.name));
    if (hasHost && isGuestMissing(group)) {
      return Optional.of("the machine of the guest node does not run");
    }
    List<SimulatedServices> nodes =
        joined.stream()
            .filter(machine -> hasHost)
            .filter(
                machine ->
                    machine.site.role() != PeerRole.WITNESS
                        && !Operator.isInStandby(state, machine.name))
            .map(machine -> machine.services)
            .toList();
    for (String service : setup.services()) {
      long expected =
          service.equals("db")
              ? nodes.size()
              : nodes.size() >= (service.equals("spare") ? 2 : 1) ? 1 : 0;
      List<SimulatedServices> hosts =
          nodes.stream()
              .filter(
                  node ->
                      node.state(service) == SimulatedServices.State.STARTED
                          || node.state(service) == SimulatedServices.State.PROMOTED)
              .toList();
      if (hosts.size() != expected) {
        return Optional.of(
            "%s runs on %d nodes, expected %d".formatted(service, hosts.size(), expected));
      }
      if (!hosts.stream().allMatch(node -> node.isMonitored(service))) {
        return Optional.of(service + " is not monitored");
      }
    }
    return controller.isBusy() ? Optional.of("an action stays pending") : Optional.empty();
  }

  /** Whether the guest's machine is off, although it could connect to the group. */
  private boolean isGuestMissing(List<SimulatedMachine> group) {
    return cluster.machines().stream()
        .anyMatch(
            guest ->
                setup.isGuest(guest.name)
                    && !cluster.hypervisor.supplies(guest.name)
                    && !isStranded(guest, group)
                    && group.stream()
                        .allMatch(other -> cluster.network.isConnected(other.name, guest.name)));
  }

  private void checkFailuresAreReal(ClusterState state) {
    for (FailedOperation failed : FailedOperation.of(state.status())) {
      String service = ResourceHistory.withoutInstanceNumber(failed.resource());
      if (!cluster.failedServices.contains(service)
          && !failed.result().reason().endsWith(" was interrupted")) {
        throw new Violation(
            Violation.Guarantee.STATUS_TRUTHFUL,
            time,
            "%s of %s on %s is listed as failed (%s), but nothing has failed"
                .formatted(failed.operation(), service, failed.node(), failed.result().reason()));
      }
    }
  }

  /** Asks every member for the status if {@code web}, which needs no other service, is down. */
  private void checkStatusReportsOutage() {
    if (cluster.machines().stream().anyMatch(machine -> machine.services.state("web").isActive())) {
      webSeenMillis = time.millis();
    } else if (time.millis() - webSeenMillis >= SILENT_MILLIS
        && time.millis() - lastFaultMillis
            >= (setup.has(Setup.Feature.GUEST_NODE) ? GUEST_START_MILLIS : START_MILLIS)) {
      webSeenMillis = time.millis() - SILENT_MILLIS / 2;
      long asked = webSeenMillis;
      for (String member : cluster.nodes.memberNames()) {
        cluster.operator.send(
            member,
            "status",
            Map.of("check", ""),
            response -> {
              if (response.exitCode() == CommandResponse.OK && webSeenMillis == asked) {
                throw new Violation(
                    Violation.Guarantee.STATUS_TRUTHFUL,
                    time,
                    "web is down, but " + member + " says: " + response.text().strip());
              }
            });
      }
    }
  }
}
