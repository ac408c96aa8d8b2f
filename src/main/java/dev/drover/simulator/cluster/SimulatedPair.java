package dev.drover.simulator.cluster;

import dev.drover.controller.gate.LostChanges;
import dev.drover.controller.gate.RestartableServices;
import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.fact.RestartsInPlace;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.simulator.scenario.Scenario.QuorumRule;
import dev.drover.state.OperationHistoryWriter.HistoryEntry;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows whether a member of a cluster with two votes may continue alone. With {@link
 * QuorumRule#PAIR} its operations wait, as those of the daemon do. With {@link QuorumRule#TWO_NODE}
 * they run, and a note says that a pair would behave differently.
 */
public final class SimulatedPair {
  private final SimulatedWorld world;
  private final boolean isEnforced;

  /** The two members; empty if the cluster cannot be a pair. */
  private final List<String> members;

  private final Set<PairObstacle> ignored = EnumSet.noneOf(PairObstacle.class);

  /** The member that has continued without the other one. It needs no second vote after a boot. */
  private @Nullable String soleVoter;

  /** The member whose fencing has only cut the other one off. */
  private @Nullable String isolatingMember;

  /** The member whose history is lost after a split without fencing; null if there is none. */
  private @Nullable String splitLoser;

  /** The member that has last taken over after a boot, until the two meet. */
  private @Nullable String loneStarter;

  SimulatedPair(SimulatedWorld world, QuorumRule rule, ClusterState state) {
    this.world = world;
    isEnforced = rule == QuorumRule.PAIR;
    List<String> names =
        state.configuration().memberNodes().stream().map(NodeConfig::name).toList();
    boolean hasTwoVotes = names.size() == 2 && world.quorum().votes() == 2;
    members = hasTwoVotes && (isEnforced || rule == QuorumRule.TWO_NODE) ? names : List.of();
    List<List<String>> groups = world.machines().reachableGroups();
    if (state.status().quorate() && groups.size() == 1 && isAlone(groups.get(0))) {
      String member = groups.get(0).get(0);
      soleVoter = PairObstacle.isLost(state, partnerOf(member)) ? null : member;
    }
  }

  private boolean isAlone(List<String> partition) {
    return partition.size() == 1 && members.contains(partition.get(0));
  }

  /** Returns the other member of the pair. */
  public String partnerOf(String member) {
    return members.get(1 - members.indexOf(member));
  }

  /** Whether members have quorum because one of them has continued alone. */
  boolean hasSoleVoter(List<String> partition) {
    return isEnforced && isAlone(partition) && partition.get(0).equals(soleVoter);
  }

  /** Whether members without quorum get it now, because one of a pair takes over after its boot. */
  boolean startsAlone(List<String> partition, ClusterState state) {
    if (!isEnforced || !isAlone(partition)) {
      return false;
    }
    String member = partition.get(0);
    if (failoverOf(member, false, state).findObstacle(false, false).isPresent()) {
      return false;
    }
    boolean hasPartnerStartedAlone = partnerOf(member).equals(loneStarter);
    boolean mayLose = !hasPartnerStartedAlone || member.compareTo(partnerOf(member)) > 0;
    if (splitLoser == null || hasPartnerStartedAlone) {
      splitLoser = mayLose && !member.equals(soleVoter) ? member : partnerOf(member);
    }
    loneStarter = member;
    return true;
  }

  private SimulatedFailover failoverOf(String member, boolean hadContact, ClusterState state) {
    return new SimulatedFailover(
        member,
        partnerOf(member),
        hadContact,
        world.machines().hasReach(member),
        SafeToRunTwice.permitsTakeover(state.configuration()));
  }

  /** Notes which member would win, because the two have just been separated in some state. */
  void membersSeparated(ClusterState state) {
    if (!members.isEmpty() && SafeToRunTwice.permitsTakeover(state.configuration())) {
      splitLoser =
          members.stream()
              .max(
                  Comparator.comparing(
                          (String member) -> !world.machines().machine(member).isAnswering())
                      .thenComparing(member -> !world.machines().hasReach(member))
                      .thenComparing(member -> !LostChanges.runsOwnService(state, member))
                      .thenComparing(Comparator.naturalOrder()))
              .orElseThrow();
    }
  }

  /** Tells the rules which copies are the extra ones, because both members have met again. */
  void membersMeet(Partition partition, Map<String, NodeState> reports) {
    String loser = splitLoser;
    if (loser != null && reports.keySet().containsAll(members)) {
      reports.computeIfPresent(loser, (name, node) -> node.withFlag(NodeFlag.SPLIT_INDEX, 0L));
      partition.updateState(status -> status.node(loser).set(NodeFlag.SPLIT_INDEX, 0L));
    }
  }

  /** Does the same for a member whose daemon returns, if its services have run on without it. */
  void daemonReturns(Partition partition, String node) {
    if (node.equals(splitLoser) && world.machines().machine(node).runsServices()) {
      partition.updateState(status -> status.node(node).set(NodeFlag.SPLIT_INDEX, 0L));
    }
  }

  /** Ends a split without fencing once the cluster is idle, and both members are in it. */
  public void clusterIsIdle() {
    String loser = splitLoser;
    for (Partition partition : world.membership().partitions()) {
      if (loser != null && partition.members().containsAll(members)) {
        splitLoser = null;
        partition
            .controller()
            .changeStatusWithoutPlanning(
                status -> status.node(loser).remove(NodeFlag.SPLIT_INDEX),
                world.machines().clock());
      }
    }
  }

  /** Gives both members their votes if they reach each other. */
  void partitionChanged(Partition partition) {
    if (!members.isEmpty() && partition.members().size() == 2) {
      soleVoter = null;
      isolatingMember = null;
      loneStarter = null;
      endRestartsInPlace(partition);
    }
  }

  /** Lets the other member continue alone, because a node has shut down in order. */
  void memberHasLeft(String node) {
    if (members.contains(node)) {
      soleVoter = partnerOf(node);
    }
  }

  /** Lets the other member continue alone, because a node is certainly off. */
  public void memberIsOff(Partition partition, String node) {
    if (members.contains(node) && partition.contains(partnerOf(node))) {
      soleVoter = partnerOf(node);
      endRestartsInPlace(partition);
      if (isEnforced && !partition.state().status().quorate()) {
        partition.updateState(status -> status.setQuorum(world.quorum().hasQuorum(2, true)));
      }
    }
  }

  /** Returns both members if the target of a fencing may be fencing too; otherwise none. */
  List<String> findRivals(Partition partition, String target) {
    boolean isRace =
        members.contains(target)
            && isAlone(partition.members())
            && !partition.contains(target)
            && !partnerOf(target).equals(soleVoter);
    return isRace ? members : List.of();
  }

  /** Handles fencing that has succeeded, but has left the node its power. */
  void memberIsIsolated(String node) {
    if (members.contains(node)) {
      isolatingMember = partnerOf(node);
    }
  }

  /** Lets a member restart its own services, because it cannot fence the other one. */
  void fencingFailed(Partition partition, String target) {
    ClusterState state = partition.state();
    if (!isEnforced
        || !members.contains(target)
        || findObstacle(partition).orElse(null) != PairObstacle.FENCING_PENDING
        || !FencingTargetOptions.isolating(state.configuration()).isEmpty()
        || restartedInPlace(partition) != null) {
      return;
    }
    String member = partition.members().get(0);
    Set<String> started =
        state.status().findNode(member).map(NodeState::activeResources).orElse(Set.of());
    String primitives =
        RestartableServices.find(state, member, started, world.machines().clock()).stream()
            .map(InstanceName::primitiveOf)
            .collect(Collectors.joining(" "));
    partition.updateState(
        status -> status.node(member).attributes().put(RestartsInPlace.ATTRIBUTE, primitives));
  }

  private void endRestartsInPlace(Partition partition) {
    if (restartedInPlace(partition) != null) {
      partition.updateState(status ->
          members.forEach(
              member -> status.node(member).attributes().remove(RestartsInPlace.ATTRIBUTE)));
    }
  }

  /** Returns the primitives that are restarted in place; null if no member does that. */
  private static @Nullable List<String> restartedInPlace(Partition partition) {
    return partition.state().status().nodes().stream()
        .flatMap(node -> Stream.ofNullable(node.attributes().get(RestartsInPlace.ATTRIBUTE)))
        .map(primitives -> List.of(primitives.split(" ")))
        .findFirst()
        .orElse(null);
  }

  private Optional<PairObstacle> findObstacle(Partition partition) {
    if (!isAlone(partition.members()) || partition.contains(Objects.toString(soleVoter, ""))) {
      return Optional.empty();
    }
    String member = partition.members().get(0);
    ClusterState state = partition.state();
    return failoverOf(member, state.status().quorate(), state)
        .findObstacle(
            member.equals(isolatingMember), partition.leader().plansToFence(partnerOf(member)))
        .map(obstacle ->
            obstacle == PairObstacle.NOT_FENCED && isInMaintenance(partition, partnerOf(member))
                ? PairObstacle.MAINTENANCE
                : obstacle);
  }

  /** Whether a maintenance, and no lack of fencing, keeps a member from being fenced. */
  private static boolean isInMaintenance(Partition partition, String member) {
    if (SafeToRunTwice.isFencingDisabled(partition.state().configuration())) {
      return false;
    }
    return partition
        .leader()
        .latestAssessment()
        .filter(assessment ->
            assessment.management() == ClusterAssessment.ManagementMode.MAINTENANCE
                || assessment.findNode(member).filter(NodeAssessment::maintenance).isPresent()
                || assessment.primitives().allMatch(ResourceAssessment::maintenance))
        .isPresent();
  }

  /** Returns what keeps the daemon of a pair from running an operation now. */
  private Optional<PairObstacle> findObstacle(Partition partition, TaskName task, String service) {
    return findObstacle(partition).filter(obstacle -> !permits(obstacle, partition, task, service));
  }

  private static boolean permits(
      PairObstacle obstacle, Partition partition, TaskName task, String service) {
    if (obstacle == PairObstacle.NOT_FENCED
        || obstacle == PairObstacle.MAINTENANCE
        || obstacle == PairObstacle.BOOTED_ALONE
        || obstacle == PairObstacle.NO_REACH) {
      return false;
    }
    if (task == Task.START) {
      List<String> restartable = restartedInPlace(partition);
      return restartable != null && restartable.contains(InstanceName.primitiveOf(service));
    }
    return task != Task.PROMOTE;
  }

  /** Whether members can change the replicated state. One of a pair must have taken over first. */
  boolean canCommit(Partition partition) {
    return partition.state().status().quorate() && findObstacle(partition).isEmpty();
  }

  boolean mayStart(Partition partition, TaskName task, String service) {
    return !isEnforced || findObstacle(partition, task, service).isEmpty();
  }

  /** Adds a note if an operation changes a service where a pair would wait. */
  void operationStarted(Partition partition, HistoryEntry operation) {
    TaskName task = operation.task();
    boolean isDevice = operation.agent() != null && operation.agent().isFenceDevice();
    if (!isDevice && (task.isStartOrPromote() || task.isStopOrDemote())) {
      findObstacle(partition, task, operation.resource())
          .ifPresent(obstacle -> {
            ignored.add(obstacle);
            world.log().addNote(obstacle.caveat() + "; " + PairObstacle.HINT);
          });
    }
  }

  /** Returns why a member waits for an operator; empty if none does. */
  public Optional<PairObstacle> findWait() {
    // The wait of a member that has its network is the one that keeps services from their clients.
    return world.membership().partitions().stream()
        .sorted(
            Comparator.comparing(
                each -> each.members().stream().noneMatch(world.machines()::hasReach)))
        .flatMap(partition -> findWait(partition).stream())
        .findFirst();
  }

  /** Returns why the member of a partition waits for an operator; empty if it does not. */
  public Optional<PairObstacle> findWait(Partition partition) {
    return isEnforced
        ? findObstacle(partition).filter(obstacle -> obstacle != PairObstacle.FENCING_PENDING)
        : Optional.empty();
  }

  /** Returns the obstacles that the simulation has ignored, and that nobody has taken. */
  public List<PairObstacle> ignoredObstacles() {
    return List.copyOf(ignored);
  }

  /** Returns and forgets the obstacles that the simulation has ignored since the last call. */
  public List<PairObstacle> takeIgnored() {
    List<PairObstacle> taken = List.copyOf(ignored);
    ignored.clear();
    return taken;
  }
}
