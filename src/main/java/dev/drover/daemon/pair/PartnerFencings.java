package dev.drover.daemon.pair;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.FencerPosition;
import dev.drover.daemon.membership.DiskMonitor;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.recording.Decider;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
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
  private final PairSchedules schedules;
  private final DiskMonitor disk;
  private final Predicate<String> isPartner;
  private final Consumer<FencingRecord> onFailedFencing;

  PartnerFencings(
      NodeContext context,
      ReplicatedState replicatedState,
      ClusterRules rules,
      PairSchedules schedules,
      DiskMonitor disk,
      Predicate<String> isPartner,
      Consumer<FencingRecord> onFailedFencing) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.rules = rules;
    this.schedules = schedules;
    this.disk = disk;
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
        // A member without a log fences nobody.
        hasNoLog ? schedules.withoutRace(FencerPosition.CONNECTED) : schedules.timingFor(peer),
        disk::confirm,
        retryWhenReachable,
        onPoweredOff,
        onFailedFencing);
  }

  /** Returns whether the other member would win a race of fencings. */
  boolean isFavoured(String peer) {
    return schedules.isFavoured(peer);
  }

  /** Returns whether this member would take its turn to fence a node before that node does. */
  boolean wouldFenceFirst(String node) {
    return !node.equals(context.node()) && isPartner.test(node) && schedules.comesBefore(node);
  }
}
