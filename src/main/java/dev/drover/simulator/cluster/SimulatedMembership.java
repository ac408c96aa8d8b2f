package dev.drover.simulator.cluster;

import dev.drover.controller.PreviousLeaderFencing;
import dev.drover.controller.signer.SignerRecords;
import dev.drover.model.config.Configuration;
import dev.drover.model.signer.ClockReadings;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent.AgentSetsAttribute;
import dev.drover.state.NodeDraft;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Tracks which members reach each other, and what each partition knows. */
public final class SimulatedMembership {
  private record PartitionSnapshot(Partition partition, List<String> members, ClusterState state) {}

  private final SimulatedWorld world;
  private final SimulatedMachines machines;
  private final QuorumCalculator quorumCalculator;
  private ClusterState initialStateOfNewMembers;
  private List<Partition> partitions = new ArrayList<>();

  /** The members that have booted, and have not been in a partition with quorum since. */
  private final Set<String> bootedWithoutQuorum = new HashSet<>();

  /**
   * Starts with the partitions that the machines form.
   *
   * @param initial the reported cluster state, which every partition knows
   */
  SimulatedMembership(SimulatedWorld world, ClusterState initial) {
    this.world = world;
    machines = world.machines();
    quorumCalculator = world.quorum();
    initialStateOfNewMembers = withEmptyStatus(initial);
    for (List<String> members : machines.reachableGroups()) {
      StatusDraft status = new StatusDraft(initial);
      status.setQuorum(
          quorumCalculator.hasQuorum(machines.votesOf(members), initial.status().quorate()));
      // What the state records of a member is what its running daemon has reported.
      for (String member : members) {
        status.node(member).set(NodeFlag.DAEMON_START_ID, machines.machine(member).daemonStartId());
      }
      Partition partition = new Partition(world, members, status.toState());
      // A report would make a node online whatever the state says, so only these send one.
      initial.status().nodes().stream()
          .filter(node -> members.contains(node.name()) && hasPendingOperation(node))
          .forEach(node -> partition.receiveReport(node.name()));
      partitions.add(partition);
    }
  }

  private static boolean hasPendingOperation(NodeState node) {
    return node.history().stream()
        .flatMap(history -> history.operations().stream())
        .anyMatch(OperationRecord::awaitsResult);
  }

  public List<Partition> partitions() {
    return List.copyOf(partitions);
  }

  public Optional<Partition> partitionOf(String node) {
    return partitions.stream().filter(partition -> partition.contains(node)).findFirst();
  }

  /** Updates all partitions after machines or the network changed. */
  public void update() {
    List<PartitionSnapshot> before =
        partitions.stream()
            .map(partition ->
                new PartitionSnapshot(partition, partition.members(), partition.state()))
            .toList();
    // Only a partition with quorum can replicate its memory, which outlasts all its members.
    before.stream()
        .map(snapshot -> snapshot.state.status())
        .filter(ReportedClusterStatus::quorate)
        .findFirst()
        .ifPresent(status ->
            initialStateOfNewMembers = initialStateOfNewMembers.withMemory(status.memory()));
    List<Partition> after = new ArrayList<>();
    Set<Partition> reused = new HashSet<>();
    for (List<String> newMembers : machines.reachableGroups()) {
      List<PartitionSnapshot> parents =
          before.stream()
              .filter(snapshot -> snapshot.members.stream().anyMatch(newMembers::contains))
              .toList();
      if (parents.isEmpty()) {
        Partition partition = new Partition(world, List.of(), initialStateOfNewMembers);
        boolean hasQuorum =
            world.pair().hasSoleVoter(newMembers)
                ? quorumCalculator.hasQuorum(1, true)
                : quorumCalculator.hasQuorumAfterBoot(machines.votesOf(newMembers));
        hasQuorum = hasQuorum || world.pair().startsAlone(newMembers, initialStateOfNewMembers);
        updateMembers(partition, List.of(), newMembers, Map.of(), hasQuorum);
        after.add(partition);
      } else {
        PartitionSnapshot first = parents.get(0);
        Partition partition =
            reused.add(first.partition)
                ? first.partition
                : new Partition(world, List.of(), first.state);
        if (parents.size() > 1 && !first.state.status().quorate()) {
          ClusterMemory replicated = initialStateOfNewMembers.status().memory();
          partition.updateState(status -> status.updateMemory(own -> replicated));
          nodeReports(parents).values().stream()
              .filter(node -> node.session() != null)
              .forEach(worker -> partition.updateState(status -> status.replaceNode(worker)));
        }
        boolean hadQuorum =
            parents.stream().anyMatch(snapshot -> snapshot.state.status().quorate());
        boolean hasQuorum =
            quorumCalculator.hasQuorum(machines.votesOf(newMembers), hadQuorum)
                || world.pair().startsAlone(newMembers, first.state);
        Map<String, NodeState> reports = nodeReports(parents);
        recordReturns(partition, parents, newMembers, reports);
        if (parents.size() > 1) {
          world.pair().membersMeet(partition, reports);
        } else if (newMembers.size() < first.members.size()) {
          world.pair().membersSeparated(first.state);
        } else {
          newMembers.stream()
              .filter(node -> !first.members.contains(node))
              .forEach(node -> world.pair().daemonReturns(partition, node));
        }
        updateMembers(partition, first.members, newMembers, reports, hasQuorum);
        recordStartsDuringSplit(partition, parents);
        after.add(partition);
      }
    }
    partitions.stream()
        .filter(partition -> !after.contains(partition))
        .forEach(partition -> partition.leader().close());
    partitions = after;
  }

  /** Only a side without a leader starts services alone: one without quorum, or half a pair. */
  private static void recordStartsDuringSplit(Partition united, List<PartitionSnapshot> parents) {
    for (PartitionSnapshot side : parents) {
      for (PartitionSnapshot other : parents) {
        boolean hadLeader = side.state.status().quorate() && !other.state.status().quorate();
        if (!side.partition.equals(other.partition) && !hadLeader) {
          side.state.status().nodes().stream()
              .filter(node -> side.members.contains(node.name()) && united.contains(node.name()))
              .forEach(node -> StartsDuringSplit.record(united, node, other.state, other.members));
        }
      }
    }
  }

  /** Records that members join now if they were apart from the partition that had quorum. */
  private void recordReturns(
      Partition partition,
      List<PartitionSnapshot> parents,
      List<String> members,
      Map<String, NodeState> reports) {
    List<String> stayed =
        parents.stream()
            .filter(snapshot -> snapshot.state.status().quorate())
            .findFirst()
            .map(PartitionSnapshot::members)
            .orElse(members);
    for (String node : members) {
      NodeState report = reports.get(node);
      if (report != null && !stayed.contains(node)) {
        NodeState joined = report.withFlag(NodeFlag.JOINED_AT, now().toEpochMilli());
        reports.put(node, joined);
        if (parents.get(0).members.contains(node)) {
          partition.updateState(status -> status.node(node).copyChanges(report, joined));
        }
      }
    }
  }

  /** Returns what the partition of each member reports about that member. */
  private static Map<String, NodeState> nodeReports(List<PartitionSnapshot> parents) {
    Map<String, NodeState> reports = new LinkedHashMap<>();
    for (PartitionSnapshot snapshot : parents) {
      for (NodeState node : snapshot.state.status().nodes()) {
        boolean isItsWorker = node.session() != null && snapshot.state.status().quorate();
        if (isItsWorker || snapshot.members.contains(node.name())) {
          reports.put(node.name(), node);
        }
      }
    }
    return reports;
  }

  /**
   * Tells the leader of a partition which members were lost and which have joined.
   *
   * @param oldMembers the members that the state of the partition knows as such
   * @param reports what other partitions have recorded of their members
   */
  private void updateMembers(
      Partition partition,
      List<String> oldMembers,
      List<String> newMembers,
      Map<String, NodeState> reports,
      boolean hasQuorum) {
    List<String> known = partition.members();
    partition.setMembers(newMembers);
    for (String node : newMembers) {
      if (hasQuorum
          && bootedWithoutQuorum.remove(node)
          && !partition.state().status().memory().signerRecords().isEmpty()) {
        // A partition without quorum may have had its first report, but has replicated nothing.
        partition
            .controller()
            .changeStatusWithoutPlanning(
                status -> SignerRecords.recordReboot(status, node, ClockReadings.at(now())), now());
      }
    }
    if (partition.state().status().quorate() != hasQuorum) {
      partition.updateState(status -> status.setQuorum(hasQuorum));
    }
    oldMembers.stream()
        .filter(node -> !newMembers.contains(node))
        .forEach(node -> partition.controller().nodeLost(node, now()));
    for (String node : newMembers) {
      NodeState report = reports.get(node);
      if (!oldMembers.contains(node) && report != null) {
        partition.updateState(status -> status.replaceNode(report));
      }
      String recordedStart = PreviousLeaderFencing.latestStartId(partition.state(), node);
      if (!known.contains(node) || !machines.machine(node).daemonStartId().equals(recordedStart)) {
        partition.receiveReport(node);
      }
    }
    world.pair().partitionChanged(partition);
  }

  /** Updates all partitions after a machine has booted. */
  public void machineBooted(String node) {
    bootedWithoutQuorum.add(node);
    update();
  }

  /** Whether a node is a member whose last boot the replicated state knows. */
  boolean isBootRecorded(String node) {
    return isMember(node) && !bootedWithoutQuorum.contains(node);
  }

  private Instant now() {
    return machines.clock();
  }

  /** Replaces the configuration in all partitions. */
  public void setConfiguration(Configuration configuration) {
    initialStateOfNewMembers = new ClusterState(configuration, initialStateOfNewMembers.status());
    partitions.forEach(
        partition -> partition.controller().configurationChanged(configuration, now()));
  }

  /** Changes the reported status in all partitions, and for members that boot later. */
  public void updateStatus(Consumer<StatusDraft> edit) {
    StatusDraft draft = new StatusDraft(initialStateOfNewMembers);
    edit.accept(draft);
    initialStateOfNewMembers = draft.toState();
    partitions.forEach(partition -> partition.updateState(edit));
  }

  /** Sets a transient or private attribute of a node. An empty value removes it. */
  public void setAttribute(
      Partition partition, String node, String name, String value, boolean isPrivate) {
    Consumer<StatusDraft> edit =
        status -> {
          NodeDraft draft = status.node(node, !isMember(node));
          (isPrivate ? draft.privateAttributes() : draft.attributes())
              .compute(name, (same, old) -> value.isEmpty() ? null : value);
        };
    if (isPrivate) {
      partition.controller().changeStatusWithoutPlanning(edit, now());
    } else {
      partition.updateState(edit);
    }
  }

  /** Sets an attribute in each partition that the node reaches. */
  public void setAttribute(String node, String name, String value) {
    for (Partition partition : partitions()) {
      if (partition.contains(node) || !isMember(node)) {
        setAttribute(partition, node, name, value, false);
      }
    }
  }

  /** Sets an attribute as the agent on a node does. */
  void write(Partition partition, String node, AgentSetsAttribute write) {
    String target = Objects.requireNonNullElse(write.target(), node);
    setAttribute(partition, target, write.name(), write.value(), write.isPrivate());
  }

  /** Whether the agent on a node would change an attribute. */
  boolean wouldChange(Partition partition, String node, AgentSetsAttribute write) {
    String target = Objects.requireNonNullElse(write.target(), node);
    NodeDraft draft = new StatusDraft(partition.state()).node(target);
    Map<String, String> values = write.isPrivate() ? draft.privateAttributes() : draft.attributes();
    return !values.getOrDefault(write.name(), "").equals(write.value());
  }

  /** Reports a node as lost that was still joining. */
  public void reportLost(String node) {
    for (Partition partition : partitions) {
      if (isMember(node) && !partition.contains(node)) {
        partition.controller().nodeLost(node, now());
      }
    }
  }

  /** Returns whether a node is a cluster member, not a remote or guest node. */
  public boolean isMember(String node) {
    return machines.findMachine(node).filter(SimulatedMachines.Machine::isMember).isPresent();
  }

  /** Returns the state that a member knows before it reaches another one. */
  private static ClusterState withEmptyStatus(ClusterState state) {
    ReportedClusterStatus old = state.status();
    ReportedClusterStatus status =
        new ReportedClusterStatus(
            false, null, null, List.of(), old.tickets(), old.fenceWithoutQuorum(), null, null);
    return new ClusterState(state.configuration(), status.withMemory(state.status().memory()));
  }
}
