package dev.drover.daemon.command.surveys;

import dev.drover.analysis.diagnosis.HealthProblems;
import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.analysis.observation.ClusterObservation.OtherNode;
import dev.drover.analysis.observation.NodeCondition;
import dev.drover.analysis.observation.NodeHosts;
import dev.drover.analysis.observation.ReplicationState;
import dev.drover.analysis.observation.UnopenedLog;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.core.LostNodeMarker;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.membership.FailureDetector;
import dev.drover.daemon.membership.VoterReachability;
import dev.drover.daemon.messaging.Messaging;
import dev.drover.daemon.rules.DiagnosisWithFallback;
import dev.drover.daemon.rules.StoredRulesProblems;
import dev.drover.fencing.FencingHistory.FencingHistoryEntry;
import dev.drover.format.report.ClusterStatusData.FencingReportEntry;
import dev.drover.format.report.ClusterStatusData.LinkState;
import dev.drover.format.report.ClusterStatusData.Votes;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.Autostarts;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.DiskProblem;
import dev.drover.protocol.OperationAssignment;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.state.ClusterStateSnapshot.LastChange;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.StatusDraft;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.SiteConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects what this member knows of the cluster. On the event loop only. */
public final class ClusterObserver {
  /**
   * What a member knows of the cluster before the rules have decided, which may take longer than
   * the event loop can wait.
   *
   * @param planner decides about the state; thread-safe
   * @param lastChange the last change of configuration or rules; null if there was none
   * @param rules the files that the cluster has stored; empty for the built-in rules
   * @param readiness null unless this member leads
   * @param observe adds a decision about the state
   */
  public record UndecidedObservation(
      ClusterState state,
      TransitionPlanner planner,
      @Nullable LastChange lastChange,
      Map<String, String> rules,
      @Nullable ClusterReadiness readiness,
      Function<Decision, ClusterObservation> observe) {}

  /** A member answers the leader's log several times a second. */
  private static final Duration MAX_REPLICATION_SILENCE = Duration.ofSeconds(5);

  private final CommandDependencies dependencies;
  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final NodeConditionCollector conditions;
  private final AutostartCollector autostartCollector;
  private final DiagnosisWithFallback diagnosis;
  private final FailureDetector failureDetector;
  private final StoredRulesProblems storedRulesProblems = new StoredRulesProblems();

  /** Creates an observer, which asks the other nodes regularly from now on. */
  public ClusterObserver(CommandDependencies dependencies, FailureDetector failureDetector) {
    this.failureDetector = failureDetector;
    Messaging messaging = dependencies.messaging();
    this.dependencies = dependencies;
    this.context = dependencies.context();
    this.replicatedState = dependencies.replicatedState();
    this.conditions =
        new NodeConditionCollector(
            context,
            dependencies.localNode().condition(),
            messaging.pendingRequests(),
            () -> dependencies.leadershipManager().activeLeader() != null,
            () -> replicatedState.current().snapshot().rulesIndex());
    this.autostartCollector =
        new AutostartCollector(context, replicatedState, new NodeSurvey(dependencies));
    this.diagnosis = new DiagnosisWithFallback(dependencies.rules().builtInPlanner());
    conditions.start();
    autostartCollector.start();
    context.loop().repeat(Duration.ofSeconds(1), this::reportMemberFaults);
  }

  /**
   * Has the leader add events about failed disks, members without a vote, and unsupported nodes.
   */
  private void reportMemberFaults() {
    ActiveLeader leader = dependencies.leadershipManager().activeLeader();
    if (leader != null) {
      Map<String, String> faults = new TreeMap<>();
      for (String node : context.site().nodeList().names()) {
        DiskProblem disk = dependencies.health().problemOf(node);
        if (disk != null && disk.hasLasted()) {
          faults.put(disk.describe(node + ": disk fault; it"), node + ": reports no disk fault");
        }
      }
      for (String node : votes().withoutVote()) {
        faults.put(node + ": has no vote", node + ": has a vote again");
      }
      for (ClusterProblem older : findUnsupportedNodes()) {
        faults.put(
            older.subject() + ": runs an unsupported release",
            older.subject() + ": runs a supported release again");
      }
      leader.faultsObserved(faults);
    }
  }

  private List<ClusterProblem> findUnsupportedNodes() {
    return dependencies
        .messaging()
        .protocolVersions()
        .findUnsupported(context.site().nodeList().names());
  }

  /** Returns what this member knows now, whether it leads or not. */
  public UndecidedObservation observe() {
    ActiveLeader activeLeader = dependencies.leadershipManager().activeLeader();
    String leader = dependencies.leadershipManager().leader();
    ClusterState state;
    if (activeLeader != null) {
      state = activeLeader.clusterController().state();
    } else if (leader != null) {
      state = replicatedState.current().state();
    } else {
      state = stateWithoutLeader();
    }
    return new UndecidedObservation(
        state,
        dependencies.rules().plannerForReports(),
        replicatedState.current().snapshot().lastChange(),
        replicatedState.current().snapshot().rules(),
        activeLeader == null ? null : dependencies.readiness().current(),
        observe(state, leader, activeLeader));
  }

  /**
   * Returns what this member knows now as a function of a decision about the state.
   *
   * @param leader the name of the leader; null if there is none
   * @param activeLeader null if this member does not lead
   */
  public Function<Decision, ClusterObservation> observe(
      ClusterState state, @Nullable String leader, @Nullable ActiveLeader activeLeader) {
    Instant now = context.clock().instant();
    ReplicationState replication = replication(activeLeader != null);
    Votes votes = leader == null ? votes() : votesThatWork(replication);
    List<ConfigurationOverride> overrides = replicatedState.current().snapshot().overrides();
    List<FencingReportEntry> fencingHistory = fencing(leader, activeLeader);
    List<OperationAssignment> overdue =
        activeLeader == null ? List.of() : activeLeader.overdueOperations();
    List<OperationAssignment> slow =
        activeLeader == null ? List.of() : activeLeader.slowOperations();
    List<OtherNode> otherNodes = otherNodes();
    NodeHosts hosts = NodeHosts.of(context.site());
    Map<String, NodeCondition> otherConditions = conditions.others();
    Map<String, Autostarts> autostartedServices = autostartCollector.autostartedServices();
    String rulesProblem = dependencies.rules().problem();
    Map<String, String> storedRules = replicatedState.current().snapshot().rules();
    Map<String, String> rulesInUse = dependencies.rules().filesForReports();
    List<ClusterProblem> otherProblems = new ArrayList<>();
    if (rulesProblem == null) {
      otherProblems.addAll(conditions.findUnloadableRules());
    }
    dependencies.nodeListUpdater().describeChange().ifPresent(otherProblems::add);
    dependencies.membership().nodeTimeout().advice().ifPresent(otherProblems::add);
    otherProblems.addAll(findUnsupportedNodes());
    otherProblems.addAll(
        HealthProblems.find(context.site(), dependencies.health(), activeLeader != null));
    if (activeLeader == null) {
      otherProblems.addAll(
          HealthProblems.findUnfencedPartner(
              context.site(), dependencies.health(), state.configuration()));
    } else {
      activeLeader.nodesWithoutReport().stream()
          .filter(this::isLinked)
          .filter(node -> dependencies.health().problemOf(node) == null)
          .map(HealthProblems::ofMissingReport)
          .forEach(otherProblems::add);
    }
    return decision -> {
      Map<String, NodeCondition> nodeConditions = new HashMap<>(otherConditions);
      nodeConditions.put(context.node(), conditions.own());
      return new ClusterObservation(
          now,
          leader,
          votes,
          replication,
          state,
          decision,
          overrides,
          fencingHistory,
          overdue,
          slow,
          otherNodes,
          hosts,
          nodeConditions,
          autostartedServices,
          rulesProblem,
          Stream.concat(otherProblems.stream(), storedRulesProblems.find(storedRules).stream())
              .toList(),
          facts -> diagnosis.diagnose(rulesInUse, decision.checks(), facts));
    };
  }

  private ReplicationState replication(boolean isLeader) {
    RaftReplica replica = dependencies.membership().log().replica();
    boolean isOneOfTwo = dependencies.failover().isTwoMemberCluster();
    Map<String, Address> addresses =
        context.site().members().stream()
            .filter(member -> !member.name().equals(context.node()))
            .collect(
                Collectors.toUnmodifiableMap(
                    SiteConfiguration.Member::name, SiteConfiguration.Member::replicationAddress));
    String awaited = dependencies.failover().awaitedMember();
    return new ReplicationState(
        context.node(),
        awaited == null
            ? dependencies.membership().log().unopenedLog()
            : UnopenedLog.startingWithout(awaited),
        replica == null || !isOneOfTwo ? null : replica.continueAloneProblem().orElse(null),
        dependencies.failover().isWithoutNetwork()
            ? context.site().networkCheckAddresses()
            : List.of(),
        addresses,
        replica == null || !isLeader ? List.of() : silentMembers(replica),
        context.site().memberNames().stream()
            .filter(dependencies.membership().log()::lacksLog)
            .toList(),
        dependencies.failover().memberWithoutLog(),
        replica == null ? null : lostPartner(replica),
        context.site().nodeList().isIn(NodeList.Phase.LEAVING, context.node()),
        dependencies.membership().log().replacesDamagedLog());
  }

  private @Nullable String lostPartner(RaftReplica replica) {
    return context.site().memberNames().stream()
        .filter(name -> !name.equals(context.node()) && replica.isChangingPairWith(name))
        .filter(name ->
            !dependencies.messaging().linkStates().isAnyUp(name)
                || dependencies.membership().log().lacksLog(name))
        .findFirst()
        .orElse(null);
  }

  /** Returns the voters whose heartbeats arrive here, but no answers to the log. */
  private List<String> silentMembers(RaftReplica replica) {
    VoterReachability voters = dependencies.membership().voters();
    Duration minimum = MAX_REPLICATION_SILENCE.multipliedBy(2);
    return voters.names().stream()
        .filter(voter -> !voter.equals(context.node()) && context.site().member(voter).isPresent())
        .filter(voter -> voters.reachableTime(voter).compareTo(minimum) > 0)
        .filter(voter -> dependencies.health().problemOf(voter) == null)
        .filter(voter -> !replica.hasResponded(voter, MAX_REPLICATION_SILENCE))
        .toList();
  }

  private List<OtherNode> otherNodes() {
    Stream<OtherNode> members =
        context.site().members().stream()
            .filter(member -> !member.name().equals(context.node()))
            .map(member ->
                otherNode(
                    member.name(), member.addresses().stream().map(Address::toString).toList()));
    Stream<OtherNode> workerNodes =
        context.site().workerNodes().stream().map(name -> otherNode(name, List.of()));
    // The change in progress says what is wrong with its node, unless a pair needs its vote.
    NodeList nodes = context.site().nodeList();
    return Stream.concat(members, workerNodes)
        .filter(node -> !nodes.isChanging(node.name()) || isAwaitedPartner(node.name()))
        .toList();
  }

  private OtherNode otherNode(String name, List<String> addresses) {
    return new OtherNode(
        name,
        addresses,
        linksTo(name),
        failureDetector.findAwaitedReturn(name, context.clock().instant()).orElse(null));
  }

  private boolean isAwaitedPartner(String node) {
    return dependencies.leadershipManager().leader() == null
        && dependencies.failover().isPartner(node);
  }

  /** Returns the links to another node. */
  public List<LinkState> linksTo(String node) {
    return dependencies.messaging().linkStates().linksTo(node).stream()
        .map(link -> new LinkState(link.address().toString(), link.isUp(), link.since()))
        .toList();
  }

  /**
   * Returns the last replicated state, with what this member has done alone since, and with the
   * nodes marked as lost that are unreachable. A minority has no leader to expect, so it also marks
   * worker nodes, and nodes that still have time to return.
   */
  public ClusterState stateWithoutLeader() {
    StatusDraft draft = new StatusDraft(replicatedState.current().state());
    dependencies
        .failover()
        .survivorState()
        .flatMap(own -> own.status().findNode(context.node()))
        .ifPresent(draft::replaceNode);
    dependencies.leaderLossHandler().ownState().ifPresent(draft::replaceNode);
    if (!context.deferredAttributes().isEmpty()) {
      context.deferredAttributes().applyTo(draft.node(context.node()).privateAttributes());
    }
    draft.setQuorum(false);
    boolean isPair = dependencies.failover().isTwoMemberCluster();
    Set<String> lost = new LinkedHashSet<>(context.site().memberNames());
    lost.removeAll(dependencies.membership().reachableNodes().names());
    if (!isPair && votes().present() < votes().majority()) {
      context.site().nodeList().names().stream().filter(name -> !isLinked(name)).forEach(lost::add);
    }
    lost.stream()
        .filter(this::isInCluster)
        .forEach(name -> LostNodeMarker.markLost(draft.node(name), isPair));
    return draft.toState();
  }

  private boolean isLinked(String node) {
    return node.equals(context.node()) || dependencies.messaging().linkStates().isAnyUp(node);
  }

  private boolean isInCluster(String name) {
    return replicatedState.current().state().status().findNode(name).stream()
        .anyMatch(NodeState::belongsToCluster);
  }

  /** Counts the votes of the reachable voters. */
  public Votes votes() {
    return countVotes(this::isLinked);
  }

  /**
   * Leaves out the reachable voters that keep restarting, or have stored no entries for some
   * seconds.
   */
  private Votes votesThatWork(ReplicationState replication) {
    return countVotes(voter ->
        isLinked(voter)
            && dependencies.health().problemOf(voter) == null
            && !dependencies.health().isFaulty(voter)
            && !replication.silentMembers().contains(voter));
  }

  /** Counts the voters of the log if it is open, because the site file may list others. */
  private Votes countVotes(Predicate<String> isPresent) {
    List<String> listed = context.site().memberNames();
    List<String> loggedVoters = dependencies.membership().voters().namesWithLeavingPartner();
    List<String> voters = loggedVoters.isEmpty() ? listed : loggedVoters;
    long present = voters.stream().filter(isPresent).count();
    return new Votes(
        (int) present,
        voters.size(),
        without(voters, listed),
        without(listed, voters).stream()
            .filter(name -> !context.site().nodeList().isChanging(name))
            .toList());
  }

  private static List<String> without(List<String> names, List<String> others) {
    return names.stream().filter(name -> !others.contains(name)).sorted().toList();
  }

  /** Returns the replicated fencing records, followed by the fencing that is running. */
  private List<FencingReportEntry> fencing(
      @Nullable String leader, @Nullable ActiveLeader activeLeader) {
    List<FencingReportEntry> entries = new ArrayList<>();
    for (FencingRecord record : replicatedState.current().snapshot().fencingRecords()) {
      entries.add(
          new FencingReportEntry(
              record.target(),
              record.action(),
              record.succeeded()
                  ? FencingReportEntry.State.SUCCESSFUL
                  : FencingReportEntry.State.FAILED,
              record.requester(),
              null,
              Instant.ofEpochMilli(record.finishedAt()),
              record.reason()));
    }
    if (leader == null) {
      // Without a leader, the fencing attempts of this member are not replicated.
      List<FencingHistoryEntry> localEntries =
          new ArrayList<>(dependencies.localNode().fencingService().history());
      Collections.reverse(localEntries);
      localEntries.forEach(entry -> entries.add(localEntry(entry)));
    } else if (activeLeader != null) {
      activeLeader
          .runningFencing()
          .forEach((assignment, since) ->
              entries.add(
                  new FencingReportEntry(
                      assignment.target(),
                      assignment.action(),
                      FencingReportEntry.State.PENDING,
                      context.node(),
                      null,
                      since,
                      "")));
    }
    return entries;
  }

  private static FencingReportEntry localEntry(FencingHistoryEntry entry) {
    return new FencingReportEntry(
        entry.node(),
        entry.action().apiName(),
        switch (entry.state()) {
          case PENDING -> FencingReportEntry.State.PENDING;
          case FAILED -> FencingReportEntry.State.FAILED;
          case SUCCEEDED, CONFIRMED -> FencingReportEntry.State.SUCCESSFUL;
        },
        entry.requestedBy(),
        entry.devices().isEmpty() ? null : String.join(",", entry.devices()),
        entry.startedAt(),
        entry.reason());
  }

  public @Nullable String releaseOf(String node) {
    return conditions.releaseOf(node);
  }
}
