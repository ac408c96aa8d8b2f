package dev.drover.daemon.pair;

import dev.drover.controller.FencingTurns;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.FencerPosition;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.model.status.ClusterState;
import dev.drover.recording.Decider;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Creates the fencings of a pair's other member, and knows which member would win a race of them.
 * On the event loop only.
 */
final class PartnerFencings {
  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final ClusterRules rules;
  private final FencingService fencingService;
  private final FencingSchedule schedule;
  private final Predicate<String> isPartner;
  private final Consumer<FencingRecord> onFailedFencing;

  PartnerFencings(
      NodeContext context,
      ReplicatedState replicatedState,
      ClusterRules rules,
      FencingService fencingService,
      FencingSchedule schedule,
      Predicate<String> isPartner,
      Consumer<FencingRecord> onFailedFencing) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.rules = rules;
    this.fencingService = fencingService;
    this.schedule = schedule;
    this.isPartner = isPartner;
    this.onFailedFencing = onFailedFencing;
  }

  /**
   * Returns a fencing that has not started.
   *
   * @param hasNoLog whether that member is connected, and is given up because it has lost its log
   * @param retryWhenReachable runs the next attempt once this node reaches its network
   * @param onPoweredOff receives what the device has done, and how it is known that the member is
   *     off
   */
  TwoMemberFencing create(
      String peer,
      boolean hasNoLog,
      Consumer<Runnable> retryWhenReachable,
      BiConsumer<String, String> onPoweredOff) {
    return new TwoMemberFencing(
        context,
        peer,
        rules.planner(Decider.SURVIVOR),
        () -> replicatedState.current().state(),
        replicatedState::appliedConfiguration,
        // A member without a log fences nobody.
        planned -> hasNoLog ? planned : schedule.findWait(peer, planned),
        (assignment, lost, ended) ->
            fencingService.startFencing(
                assignment,
                lost,
                context.node(),
                hasNoLog
                    ? FencerPosition.CONNECTED
                    : findPosition(peer, Duration.ofMillis(assignment.delayMs())),
                ended),
        retryWhenReachable,
        onPoweredOff,
        onFailedFencing);
  }

  /**
   * Returns the position of this member, if it waits so long for its turn. With equal priorities it
   * has no head start, because the other member does not wait.
   */
  private FencerPosition findPosition(String peer, Duration wait) {
    FencingTurns turns = schedule.latestTurns(peer);
    if (wait.isZero() || wait.compareTo(turns.offset()) > 0) {
      return FencerPosition.ALONE;
    }
    ClusterState known = replicatedState.current().state();
    boolean doesPeerYield =
        TwoMemberFencing.findDelayedFencing(
                context.node(), rules.planner(Decider.SURVIVOR), known, context.clock().instant())
            .filter(ofThisMember -> turns.yields(ofThisMember.delay()))
            .isPresent();
    return doesPeerYield ? FencerPosition.ALONE_WITH_HEAD_START : FencerPosition.ALONE;
  }

  /** Returns whether the other member would win a race of fencings by its priority. */
  boolean isFavoured(String peer) {
    ClusterState known = replicatedState.current().state();
    return TwoMemberFencing.findDelayedFencing(
            peer, rules.planner(Decider.SURVIVOR), known, context.clock().instant())
        .isPresent();
  }

  /** Returns whether this member would take its turn to fence a node before that node does. */
  boolean wouldFenceFirst(String node) {
    return !node.equals(context.node())
        && isPartner.test(node)
        && schedule.latestTurns(node).areUsed()
        && !isFavoured(node);
  }
}
