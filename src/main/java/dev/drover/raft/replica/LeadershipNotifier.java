package dev.drover.raft.replica;

import dev.drover.format.Await;
import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.LeadershipListener;
import dev.drover.raft.replica.LeadershipNotifier.LeadershipStatus;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Notifies the listener when the leader changes. It checks at each event of Ratis, and also at a
 * fixed interval, because Ratis does not report that a leader has become silent.
 */
final class LeadershipNotifier implements AutoCloseable {
  /**
   * The leader as one member sees it.
   *
   * @param ownTerm the term in which this member leads, or null if it does not
   * @param leader another member that leads, or null if there is none or it is unknown
   */
  record LeadershipStatus(@Nullable EpochAndTerm ownTerm, @Nullable String leader) {
    public static final LeadershipStatus NO_LEADER = new LeadershipStatus(null, null);
  }

  private final LeadershipListener leadershipListener;
  private final Supplier<LeadershipStatus> statusSource;
  private final ScheduledExecutorService executor;
  private @Nullable LeadershipStatus lastStatus;
  private boolean hasFailed;

  /**
   * Starts to check.
   *
   * @param statusSource returns the current status; called by one thread
   */
  LeadershipNotifier(
      ScheduledExecutorService executor,
      LeadershipListener leadershipListener,
      Duration checkInterval,
      Supplier<LeadershipStatus> statusSource) {
    this.leadershipListener = leadershipListener;
    this.statusSource = statusSource;
    this.executor = executor;
    executor.scheduleWithFixedDelay(
        this::check, 0, checkInterval.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Checks without waiting for the interval. */
  void checkNow() {
    execute(this::check);
  }

  /**
   * Treats an error as "no leader", so that a member never continues to lead without knowing its
   * status.
   */
  private void check() {
    LeadershipStatus leadershipStatus;
    try {
      leadershipStatus = statusSource.get();
    } catch (RuntimeException e) {
      leadershipStatus = LeadershipStatus.NO_LEADER;
    }
    notifyIfChanged(leadershipStatus);
  }

  /** Reports that replication has ended on this member. */
  void failed(String reason) {
    execute(() -> {
      if (!hasFailed) {
        notifyIfChanged(LeadershipStatus.NO_LEADER);
        hasFailed = true;
        leadershipListener.failed(reason);
      }
    });
  }

  private void execute(Runnable task) {
    try {
      executor.execute(task);
    } catch (RejectedExecutionException e) {
      // closed after the last notification
    }
  }

  private void notifyIfChanged(LeadershipStatus leadershipStatus) {
    if (hasFailed || leadershipStatus.equals(lastStatus)) {
      return;
    }
    lastStatus = leadershipStatus;
    try {
      if (leadershipStatus.ownTerm() != null) {
        leadershipListener.leadershipGained(leadershipStatus.ownTerm());
      } else {
        leadershipListener.leaderChanged(leadershipStatus.leader());
      }
    } catch (RuntimeException e) {
      // an error in the listener must not prevent the next notification
      Thread self = Thread.currentThread();
      self.getUncaughtExceptionHandler().uncaughtException(self, e);
    }
  }

  /** Notifies the listener a last time that this member does not lead. */
  @Override
  public void close() {
    execute(() -> notifyIfChanged(LeadershipStatus.NO_LEADER));
    executor.shutdown();
    Await.termination(executor, Duration.ofSeconds(1));
  }
}
