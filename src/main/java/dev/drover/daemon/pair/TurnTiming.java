package dev.drover.daemon.pair;

import dev.drover.controller.FencingTurns;
import dev.drover.controller.TransitionPlanner;
import dev.drover.controller.transition.FencingActionDetails;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.FencerPosition;
import dev.drover.daemon.execution.FencingService;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.FencingAssignment;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Fences in the turns on which a partner of release 0.7.0 relies. On the event loop only. */
final class TurnTiming implements FencingTiming {
  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final TransitionPlanner planner;
  private final FencingService fencingService;
  private final FencingSchedule schedule;

  TurnTiming(
      NodeContext context,
      ReplicatedState replicatedState,
      TransitionPlanner planner,
      FencingService fencingService,
      FencingSchedule schedule) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.planner = planner;
    this.fencingService = fencingService;
    this.schedule = schedule;
  }

  @Override
  public Duration start(
      FencingAssignment planned, ClusterState state, FencingService.ResultListener ended) {
    String peer = planned.target();
    FencingAssignment delayed = planned.delayMs() == 0 ? withCommittedDelay(planned) : planned;
    Duration delay = Duration.ofMillis(delayed.delayMs());
    Duration wait = schedule.findWait(peer, delay);
    if (!wait.equals(delay)) {
      context
          .logger()
          .log(
              "%s may be fencing this member too: its fencing waits %d s instead of %d s, unless it is off"
                  .formatted(peer, wait.toSeconds(), delay.toSeconds()));
    }
    fencingService.startFencing(
        delayed.postponedTo(wait), state, context.node(), findPosition(peer, wait), ended);
    return wait;
  }

  private FencingAssignment withCommittedDelay(FencingAssignment planned) {
    return findCommittedDelay(planned.target())
        .map(committed ->
            planned.postponedTo(committed.delay()).withSkippableDelay(committed.skippableDelay()))
        .orElse(planned);
  }

  /**
   * Returns the delay on which the other member relies if it lacks the latest configuration.
   * Without it, both would fence at once. That member may have the latest configuration after all,
   * and wait by that. So a delay that no turns keep apart, such as a policy's, is longer by half.
   */
  private Optional<FencingActionDetails> findCommittedDelay(String peer) {
    ClusterState known = replicatedState.current().state();
    Configuration committed = replicatedState.appliedConfiguration();
    if (committed.equals(known.configuration())) {
      return Optional.empty();
    }
    Instant now = context.clock().instant();
    boolean hasTurns = FencingTurns.of(committed, List.of(context.node(), peer), now).areUsed();
    return findDelayedFencing(peer, new ClusterState(committed, known.status()))
        .map(details -> hasTurns ? details : details.longerByHalf());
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
    boolean doesPeerYield =
        findDelayedFencing(context.node(), replicatedState.current().state())
            .filter(ofThisMember -> turns.yields(ofThisMember.delay()))
            .isPresent();
    return doesPeerYield ? FencerPosition.ALONE_WITH_HEAD_START : FencerPosition.ALONE;
  }

  /** Returns whether the other member would win a race of fencings by its priority. */
  boolean isFavoured(String peer) {
    return findDelayedFencing(peer, replicatedState.current().state()).isPresent();
  }

  /** Returns whether this member would take its turn before the other one does. */
  boolean comesBefore(String peer) {
    return schedule.latestTurns(peer).areUsed() && !isFavoured(peer);
  }

  private Optional<FencingActionDetails> findDelayedFencing(String member, ClusterState state) {
    return TwoMemberFencing.findDelayedFencing(member, planner, state, context.clock().instant());
  }
}
