package dev.drover.daemon.pair;

import dev.drover.controller.ClusterController;
import dev.drover.controller.pair.Departure;
import dev.drover.controller.pair.NextLog;
import dev.drover.controller.pair.PairEffect;
import dev.drover.controller.pair.PairEvent;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.membership.StartupLogSelection;
import dev.drover.daemon.noquorum.LostMember;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.replica.RaftReplica;
import java.io.IOException;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Makes this member the only voter. The replication then elects it in a new epoch. On the event
 * loop only.
 */
final class LogSwitch {
  private final NodeContext context;
  private final StartupLogSelection log;
  private final InPlaceRecovery recovery;
  private final Consumer<PairEvent> events;
  private final ExecutorService blockingTasks;

  /** What the leader of the new log must record about the other member. */
  private @Nullable LostMember lostMember;

  LogSwitch(
      NodeContext context,
      StartupLogSelection log,
      InPlaceRecovery recovery,
      Consumer<PairEvent> events) {
    this.context = context;
    this.log = log;
    this.recovery = recovery;
    this.events = events;
    this.blockingTasks = context.machine().newThread("replication");
  }

  void begin(PairEffect.SwitchLog order) {
    RaftReplica replica = Objects.requireNonNull(log.replica());
    Instant now = context.clock().instant();
    remember(
        order.departure(),
        replica.epoch(),
        order.keepsRestarts() ? recovery.prepareHandOver() : leader -> {});
    run(
        () -> switchTo(order.next(), replica, order.departure().member(), now),
        problem -> new PairEvent.LogNotSwitched(order.loss(), problem));
  }

  private static LogIdentity switchTo(NextLog next, RaftReplica replica, String other, Instant now)
      throws IOException {
    if (next instanceof NextLog.AfterPowerOff off) {
      return replica.continueAlone(other, off.mayLoseChanges(), now);
    } else if (next instanceof NextLog.WithoutFencing unfenced) {
      return replica.continueWithoutFencing(other, unfenced.runsServices());
    } else if (next instanceof NextLog.Overtaking overtaking) {
      return replica.overtake(other, overtaking.rivalEpoch());
    } else if (next instanceof NextLog.AfterLoneStart) {
      return replica.continueAfterLoneStart(other);
    } else if (next instanceof NextLog.Outranking outranking) {
      return replica.outrank(other, outranking.rivalEpoch());
    }
    throw new IllegalArgumentException("no switch leads to " + next);
  }

  void takeVote(String member) {
    RaftReplica replica = Objects.requireNonNull(log.replica());
    Instant now = context.clock().instant();
    run(
        () -> replica.continueAlone(member, false, now),
        problem -> new PairEvent.VoteNotTaken(member, problem));
  }

  /**
   * Continues from the log that this member had before it joined again.
   *
   * @param obeyedEpoch the epoch of the latest leader that this node has obeyed
   */
  void continueFromPreviousLog(Departure departure, long obeyedEpoch) throws IOException {
    log.continueFromPreviousLog(obeyedEpoch, context.clock().instant());
    remember(departure, obeyedEpoch, leader -> {});
    events.accept(new PairEvent.PreviousLogOpened(departure.member(), obeyedEpoch));
  }

  private void remember(Departure departure, long epoch, Consumer<ClusterController> replay) {
    lostMember =
        new LostMember(
            departure.member(),
            departure.action(),
            departure.reason(),
            departure.isConfirmed(),
            epoch,
            replay);
  }

  /** Returns and forgets the member whose loss has caused the latest switch. */
  @Nullable LostMember takeLostMember() {
    LostMember taken = lostMember;
    lostMember = null;
    return taken;
  }

  private void run(Callable<LogIdentity> change, Function<String, PairEvent> failure) {
    blockingTasks.execute(() -> {
      try {
        change.call();
      } catch (Exception | Error e) {
        PairEvent event = failure.apply("this member cannot continue alone: " + e.getMessage());
        context.loop().execute(() -> events.accept(event));
      }
    });
  }

  void close() {
    blockingTasks.shutdownNow();
  }
}
