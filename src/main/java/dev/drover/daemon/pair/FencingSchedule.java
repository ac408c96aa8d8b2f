package dev.drover.daemon.pair;

import dev.drover.controller.FencingTurns;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.membership.DaemonRestarts;
import dev.drover.daemon.membership.Membership;
import dev.drover.model.config.Configuration;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * Finds the time at which this member of a pair may fence a partner of release 0.7.0. On the event
 * loop only.
 *
 * <p>{@link FencingTurns} assumes that both members notice a split together. A daemon that starts
 * during the split does not, so there are up to three rounds, one after the other:
 *
 * <ol>
 *   <li>a member that has lost contact;
 *   <li>a new daemon that has had no contact;
 *   <li>a member that yields, and knows that its partner's daemon was restarting.
 * </ol>
 *
 * <p>A member waits for whole rounds, because both count their waits anew when silent devices
 * answer again.
 *
 * <p>With the default periods and a delay of 15 s, a new daemon begins its delay after 56 s. A
 * member that yields waits 96 s after a crash of its partner, and 136 s after an orderly restart.
 */
final class FencingSchedule {
  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final Membership membership;
  private final DaemonRestarts restarts;
  private final Instant startedAt;

  FencingSchedule(
      NodeContext context,
      ReplicatedState replicatedState,
      Membership membership,
      DaemonRestarts restarts) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.membership = membership;
    this.restarts = restarts;
    this.startedAt = context.pauses().runningTime();
  }

  /** Returns how long to wait from now on; at least the delay that the rules have planned. */
  Duration findWait(String partner, Duration planned) {
    FencingTurns latest = latestTurns(partner);
    Configuration applied = replicatedState.appliedConfiguration();
    // A new daemon may apply nothing before there is a leader.
    FencingTurns committed = applied.resources().isEmpty() ? latest : turnsIn(applied, partner);
    if (!latest.areUsed() && !committed.areUsed()) {
      return planned;
    }
    boolean isFirst = FencingTurns.isFirst(context.node(), partner);
    Duration turn = latest.waitDuringChange(committed, isFirst, planned);
    Duration round = max(latest.round(), committed.round());
    if (!membership.lossConfirmation().wasEverReachable(partner)) {
      return timeUntil(roundOfNewDaemon(startedAt, round)).isZero() ? turn : turn.plus(round);
    }
    return restarts
        .latestUnseenStart(partner)
        .filter(start -> latest.yields(planned) || committed.yields(planned))
        .map(start -> timeUntil(roundOfNewDaemon(start, round).plus(round)))
        .filter(left -> !left.isZero())
        .map(left -> Collections.max(List.of(turn, left, round.multipliedBy(2))))
        .orElse(turn);
  }

  FencingTurns latestTurns(String partner) {
    return turnsIn(replicatedState.current().state().configuration(), partner);
  }

  private FencingTurns turnsIn(Configuration configuration, String partner) {
    return FencingTurns.of(
        configuration, List.of(context.node(), partner), context.clock().instant());
  }

  /** Returns from when a daemon counts its turn, if it has had no contact since its start. */
  private Instant roundOfNewDaemon(Instant start, Duration round) {
    return start
        .plus(membership.lossConfirmation().bootTimeout())
        .plus(round)
        .plus(membership.nodeTimeout().get());
  }

  private Duration timeUntil(Instant time) {
    return max(Duration.ZERO, Duration.between(context.pauses().runningTime(), time));
  }

  private static Duration max(Duration one, Duration other) {
    return Collections.max(List.of(one, other));
  }
}
