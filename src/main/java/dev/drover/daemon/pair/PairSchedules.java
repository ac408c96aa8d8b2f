package dev.drover.daemon.pair;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.FencerPosition;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.membership.DaemonRestarts;
import dev.drover.daemon.membership.FaultyNodes;
import dev.drover.daemon.membership.Membership;
import dev.drover.daemon.membership.NetworkCheck;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.fencing.slots.SlotPlan;
import dev.drover.protocol.Capability;
import dev.drover.recording.Decider;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import java.time.Duration;

/** Chooses between the slots and the turns of release 0.7.0. On the event loop only. */
public final class PairSchedules {
  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final ClusterRules rules;
  private final NodeProtocolVersions versions;
  private final FaultyNodes faultyNodes;
  private final SlotTiming.Sources sources;
  private final FencingSchedule turnSchedule;

  /** Creates the schedules of a daemon that is starting. */
  public PairSchedules(
      NodeContext context,
      ReplicatedState replicatedState,
      ClusterRules rules,
      NodeProtocolVersions versions,
      Membership membership,
      FaultyNodes faultyNodes,
      LastMutualContact contact,
      DaemonRestarts restarts,
      NetworkCheck networkCheck,
      FencingService fencingService) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.rules = rules;
    this.versions = versions;
    this.faultyNodes = faultyNodes;
    this.sources =
        new SlotTiming.Sources(
            context, membership, contact, restarts, networkCheck, fencingService);
    this.turnSchedule = new FencingSchedule(context, replicatedState, membership, restarts);
  }

  /** Returns the timing for a partner that was just given up. */
  FencingTiming timingFor(String partner) {
    SlotPlan plan = planWith(partner);
    if (!plan.hasSlots()) {
      return turns();
    }
    // A daemon that keeps restarting, or that its disk blocks, fences nobody.
    return faultyNodes.isFaulty(
            new PeerIdentity(context.site().cluster(), PeerRole.MEMBER, partner))
        ? withoutRace(FencerPosition.ALONE)
        : new SlotTiming(sources, plan, partner);
  }

  /** Returns the timing for a partner that cannot fence this member. */
  FencingTiming withoutRace(FencerPosition position) {
    return (planned, state, ended) -> {
      sources.fencingService().startFencing(planned, state, context.node(), position, ended);
      return Duration.ofMillis(planned.delayMs());
    };
  }

  /** Returns whether the partner would win a race of fencings. */
  boolean isFavoured(String partner) {
    SlotPlan plan = planWith(partner);
    return plan.hasSlots() ? plan.favours(partner) : turns().isFavoured(partner);
  }

  /** Returns whether this member would fence its partner before the partner fences it. */
  boolean comesBefore(String partner) {
    SlotPlan plan = planWith(partner);
    return plan.hasSlots() ? plan.favours(context.node()) : turns().comesBefore(partner);
  }

  /** A partner that has gone back to 0.7.0 without a maintenance ignores the plan in its log. */
  private SlotPlan planWith(String partner) {
    return versions.hasReportedOlder(partner, Capability.FENCING_SLOTS)
        ? SlotPlan.TURNS
        : SlotPlan.in(replicatedState.current().state());
  }

  private TurnTiming turns() {
    return new TurnTiming(
        context,
        replicatedState,
        rules.planner(Decider.SURVIVOR),
        sources.fencingService(),
        turnSchedule);
  }
}
