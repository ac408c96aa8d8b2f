package dev.drover.daemon.core;

import dev.drover.controller.TransitionPlanner;
import dev.drover.executor.check.RunningChecks;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.state.LogEntry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Counts what a daemon has done and noticed since its start. Thread-safe. */
public final class DaemonStatistics {
  private final InstantSource clock;
  private final InstantSource monotonicClock;
  private final StartTimeCheck startTimeCheck;
  private final LongAdder electionCount = new LongAdder();
  private final LongAdder lostRecordingCount = new LongAdder();
  private final LongAdder decisionCount = new LongAdder();
  private final LongAdder decisionNanos = new LongAdder();
  private final LongAdder successfulFencingCount = new LongAdder();
  private final LongAdder failedFencingCount = new LongAdder();
  private final Map<String, LongAdder> heartbeatLossCounts = new ConcurrentHashMap<>();
  private final RunningChecks checks = new RunningChecks();
  private volatile @Nullable Instant lastDecisionTime;
  private volatile Duration syncTime = Duration.ZERO;
  private volatile @Nullable Instant lastFailedFencingTime;

  /**
   * Starts to count.
   *
   * @param monotonicClock a clock that never jumps
   */
  public DaemonStatistics(InstantSource clock, InstantSource monotonicClock) {
    this.clock = clock;
    this.monotonicClock = monotonicClock;
    this.startTimeCheck = new StartTimeCheck(clock, monotonicClock);
  }

  /** Counts that this node has found a leader. */
  public void leaderElected() {
    electionCount.increment();
  }

  /** Counts that the heartbeats of a node do not arrive any more. */
  public void heartbeatsLost(String node) {
    heartbeatLossCounts.computeIfAbsent(node, first -> new LongAdder()).increment();
  }

  /** Counts the fencing results in a log entry. A daemon that starts applies old entries again. */
  public void entryApplied(LogEntry entry) {
    if (entry instanceof LogEntry.StatusChange change) {
      change.fencingRecords().stream()
          .filter(record -> startTimeCheck.isSinceStart(record.finishedAt()))
          .forEach(this::fencingEnded);
    }
  }

  public void fencingEnded(FencingRecord record) {
    (record.succeeded() ? successfulFencingCount : failedFencingCount).increment();
    if (!record.succeeded()) {
      fencingWasImpossible();
    }
  }

  /** Notes that a lost node could not be fenced, whether or not a device was called. */
  public void fencingWasImpossible() {
    lastFailedFencingTime = clock.instant();
  }

  /** Returns a planner that measures its decisions. */
  public TransitionPlanner measure(TransitionPlanner planner) {
    return (state, now) -> {
      Instant start = monotonicClock.instant();
      ExecutableDecision decision = planner.plan(state, now);
      decisionNanos.add(Duration.between(start, monotonicClock.instant()).toNanos());
      decisionCount.increment();
      lastDecisionTime = clock.instant();
      return decision;
    };
  }

  /** Notes how long a sync to the data directory typically takes now. */
  public void syncsMeasured(Duration typical) {
    syncTime = typical;
  }

  public Duration syncTime() {
    return syncTime;
  }

  /** Counts a decision that could not be recorded. */
  public void recordingLost() {
    lostRecordingCount.increment();
  }

  /** Returns the health checks of this node, which know their latest results. */
  public RunningChecks checks() {
    return checks;
  }

  public long lostRecordingCount() {
    return lostRecordingCount.sum();
  }

  public long electionCount() {
    return electionCount.sum();
  }

  /** Returns how many decisions this node has made as the leader. */
  public long decisionCount() {
    return decisionCount.sum();
  }

  /** Returns the time that those decisions took together. */
  public Duration decisionTime() {
    return Duration.ofNanos(decisionNanos.sum());
  }

  /** Returns when this node made its last decision as the leader; null if it made none. */
  public @Nullable Instant lastDecisionTime() {
    return lastDecisionTime;
  }

  /** Returns how many fencings have ended with this result. */
  public long fencingCount(boolean succeeded) {
    return (succeeded ? successfulFencingCount : failedFencingCount).sum();
  }

  /** Returns when this node last learned of a failed or impossible fencing; otherwise null. */
  public @Nullable Instant lastFailedFencingTime() {
    return lastFailedFencingTime;
  }

  /** Returns how often heartbeats of a node have stopped to arrive. */
  public long heartbeatLossCount(String node) {
    LongAdder count = heartbeatLossCounts.get(node);
    return count == null ? 0 : count.sum();
  }
}
