package dev.drover.daemon.readiness;

import dev.drover.analysis.readiness.LiveCluster;
import dev.drover.analysis.readiness.MemberVotes;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.membership.VoterReachability;
import dev.drover.daemon.membership.WorkingVotes;
import dev.drover.daemon.pair.PowerFencingCheck;
import dev.drover.daemon.pair.TwoMemberFailover;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.status.ClusterState;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads what the leader knows of the cluster. On the event loop only. */
public final class LiveClusterReader {

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final ClusterRules rules;
  private final VoterReachability voters;
  private final WorkingVotes workingVotes;
  private final TwoMemberFailover failover;
  private final PowerFencingCheck powerFencing;

  public LiveClusterReader(
      NodeContext context,
      ReplicatedState replicatedState,
      ClusterRules rules,
      VoterReachability voters,
      WorkingVotes workingVotes,
      TwoMemberFailover failover,
      PowerFencingCheck powerFencing) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.rules = rules;
    this.voters = voters;
    this.workingVotes = workingVotes;
    this.failover = failover;
    this.powerFencing = powerFencing;
  }

  public LiveCluster read(ActiveLeader leader) {
    return new LiveCluster(
        leader.clusterController().state(),
        rules.plannerForReports(),
        rules.builtInPlanner(),
        readVotes(),
        replicatedState.current().snapshot().fencingRecords(),
        () -> {});
  }

  /**
   * Returns what tells the rules in use from others. Their planner may be a new object each time.
   */
  List<Object> rulesVersion() {
    return List.of(rules.filesForReports(), rules.problem() == null);
  }

  /** Whether a pair has not found out yet what its present fencing devices can do. */
  boolean awaitsDeviceCheck() {
    return isPair() && !powerFencing.hasChecked(voters.names());
  }

  private boolean isPair() {
    return failover.isTwoMemberCluster() && voters.names().size() == 2;
  }

  /** Returns a clause for each member or witness whose vote does not work at present. */
  List<String> missingVotes() {
    return List.copyOf(readVotes().problems().values());
  }

  private MemberVotes readVotes() {
    List<String> names = voters.names().stream().sorted().toList();
    SortedMap<String, String> problems = new TreeMap<>();
    Stream.concat(names.stream(), context.site().memberNames().stream())
        .distinct()
        .forEach(
            name -> workingVotes.findProblem(name).ifPresent(text -> problems.put(name, text)));
    return new MemberVotes(names, problems, isPair(), powerFencing.fenceableMembers(), readMarks());
  }

  private MemberVotes.Marks readMarks() {
    ClusterState state = replicatedState.current().state();
    if (failover.mayTakeOverWithoutFencing(state)) {
      return MemberVotes.Marks.REPLACE_FENCING;
    }
    return SafeToRunTwice.isMeantToReplaceFencing(state.configuration())
        ? MemberVotes.Marks.INSUFFICIENT
        : MemberVotes.Marks.UNUSED;
  }
}
