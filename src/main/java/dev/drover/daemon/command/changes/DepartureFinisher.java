package dev.drover.daemon.command.changes;

import dev.drover.analysis.switchover.Departure;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.command.QueryThread;
import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.state.ConfigurationOverride;
import java.time.Instant;
import java.util.List;

/**
 * Removes the ban of each move without a target when that move is over, whichever leader began it.
 * On the event loop only.
 */
public final class DepartureFinisher {
  private final NodeContext context;
  private final StoredConfiguration stored;
  private final ClusterRules rules;
  private final LeadershipManager leadership;
  private final QueryThread thread;

  /** Whether bans are being judged or removed. */
  private boolean isBusy;

  public DepartureFinisher(
      NodeContext context,
      StoredConfiguration stored,
      ClusterRules rules,
      LeadershipManager leadership,
      SwitchoverFinisher switchovers) {
    this.context = context;
    this.stored = stored;
    this.rules = rules;
    this.leadership = leadership;
    this.thread = switchovers.thread();
  }

  /** Judges each such move, if this member leads and decides. */
  void check() {
    List<ConfigurationOverride> bans =
        stored.snapshot().overrides().stream()
            .filter(ConfigurationOverride::belongsToDeparture)
            .toList();
    ActiveLeader leader = leadership.activeLeader();
    if (isBusy
        || bans.isEmpty()
        || leader == null
        || leader.clusterController().executionPolicy().isEmpty()) {
      return;
    }
    ClusterState state = leader.clusterController().state();
    TransitionPlanner planner = rules.plannerForReports();
    Instant now = context.clock().instant();
    isBusy = true;
    thread.compute(
        () -> findRemovals(bans, state, planner.plan(state, now).decision()),
        removals -> remove(removals, leader),
        failure -> {
          isBusy = false;
          context.logger().warn("cannot tell whether a move has ended: " + failure.text());
        });
  }

  private static List<ConfigurationOverride> findRemovals(
      List<ConfigurationOverride> bans, ClusterState state, Decision decision) {
    return bans.stream()
        .filter(ban -> new Departure(ban).isOver(state, decision))
        .map(ConfigurationOverride::exactRemoval)
        .toList();
  }

  private void remove(List<ConfigurationOverride> removals, ActiveLeader leader) {
    if (removals.isEmpty() || leadership.activeLeader() != leader) {
      isBusy = false;
    } else {
      stored.changeOverrides(removals, EndedOverrideRemover.AUTHOR, response -> isBusy = false);
    }
  }
}
