package dev.drover.daemon.membership;

import dev.drover.protocol.DiskProblem;
import dev.drover.protocol.SyncTimes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether this member can write to its disk, and how fast. For hangs it counts checks
 * instead of reading a clock, so that a pause of the process is not taken for a disk that hangs.
 * Thread-safe, and never waits for the disk.
 *
 * <p>A healthy disk rests while nothing happens, because each probe wears a flash memory. The first
 * check after any activity probes it. A disk that has hung unnoticed is therefore found no later
 * than one that begins to hang with that activity.
 */
public final class DiskMonitor {
  private static final int PROBE_INTERVAL_SECONDS = 3;

  /** A disk rests after this time without activity, and is then probed at this interval. */
  private static final int REST_SECONDS = 60;

  /** A problem is reported from this age on, so that all know it before anybody acts on it. */
  private static final int REPORT_SECONDS = 5;

  /** A write that takes less time is slow, but does not hang. */
  private static final int FAILURE_SECONDS = 10;

  /** A disk that has hung is used again after this many probes in a row of less than a second. */
  private static final int FAST_PROBES = 4;

  /** A disk that stays slow is used again after this time without a problem. */
  private static final int MAX_RECOVERY_SECONDS = 300;

  private static final int MEASURED_PROBES = 5;

  /** The first entry of a term takes several syncs, because it begins a new file. */
  private static final int MAX_SYNCS_PER_ENTRY = 4;

  private final String folder;
  private final InstantSource clock;
  private final Deque<Long> probeMillis =
      new ArrayDeque<>(Collections.nCopies(MEASURED_PROBES, 0L));
  private final Supplier<CompletableFuture<Void>> probe;
  private CompletableFuture<Void> nextSuccess = new CompletableFuture<>();
  private boolean isProbing;
  private boolean hasSucceeded;
  private @Nullable String error;
  private int checks;
  private int secondsWithoutSuccess;
  private int secondsWithoutLogSync;
  private long secondsWithoutProblem = MAX_RECOVERY_SECONDS;
  private boolean isRecovering;
  private int fastProbes;
  private int secondsWithoutActivity;
  private boolean isResting;
  private boolean hasJustWoken;

  /** False from the beginning of a rest until a probe after it has succeeded. */
  private boolean isConfirmed = true;

  /** Counted from the end of the first probe after a rest, unless that was fast. */
  private int secondsSinceRest = FAILURE_SECONDS;

  /**
   * Creates a monitor that has not probed the disk yet.
   *
   * @param clock a clock that never jumps
   * @param probe writes to the disk, and completes when the data are synced
   */
  public DiskMonitor(Path folder, InstantSource clock, Supplier<CompletableFuture<Void>> probe) {
    this.clock = clock;
    this.folder = folder.toString();
    this.probe = probe;
  }

  /** Advances by one second. */
  synchronized void check() {
    if (isProbing || !hasSucceeded) {
      secondsWithoutSuccess++;
    }
    DiskProblem problem = problem();
    secondsWithoutProblem = problem == null ? secondsWithoutProblem + 1 : 0;
    // A disk that only rejects writes, as a full one does, need not prove its speed afterwards.
    boolean hangs = error == null || secondsWithoutLogSync >= REPORT_SECONDS;
    if (problem != null && problem.hasLasted() && hangs) {
      isRecovering = true;
      fastProbes = 0;
    }
    advanceRest();
    if (++checks % (isResting ? REST_SECONDS : PROBE_INTERVAL_SECONDS) == 0 || hasJustWoken) {
      // A disk that rejected writes may hang by now.
      error = isProbing ? null : error;
      startProbe();
    }
  }

  private void advanceRest() {
    boolean isHealthy =
        secondsWithoutSuccess == 0 && isWritable() && syncTimes().allowance().isZero();
    secondsWithoutActivity = isHealthy ? secondsWithoutActivity + 1 : 0;
    boolean wasResting = isResting;
    isResting = secondsWithoutActivity > REST_SECONDS;
    hasJustWoken = wasResting && !isResting;
    isConfirmed &= !isResting;
    if (wasResting || isResting) {
      secondsSinceRest = 0;
    } else if (secondsSinceRest > 0 || !isProbing) {
      secondsSinceRest++;
    }
  }

  /** Notes that something happens for which the cluster may need this disk. */
  public synchronized void noteActivity() {
    secondsWithoutActivity = 0;
  }

  /**
   * Ends a rest with a probe, and completes on any thread when that has succeeded. The result is
   * complete already unless the disk may have hung unnoticed.
   */
  public synchronized CompletableFuture<Void> confirm() {
    if (isConfirmed) {
      return CompletableFuture.completedFuture(null);
    }
    noteActivity();
    return awaitWritable();
  }

  /** Returns whether the last check has ended a rest. */
  synchronized boolean hasJustWoken() {
    return hasJustWoken;
  }

  /** Returns whether the disk has rested so recently that it may have hung unnoticed. */
  synchronized boolean hasRestedRecently() {
    return secondsSinceRest < FAILURE_SECONDS;
  }

  /** Probes the disk now, and completes on any thread when a probe finds it usable. */
  public synchronized CompletableFuture<Void> awaitWritable() {
    CompletableFuture<Void> success = nextSuccess;
    startProbe();
    return success;
  }

  private void startProbe() {
    if (!isProbing) {
      isProbing = true;
      Instant start = clock.instant();
      var unused = probe.get().whenComplete((done, failure) -> probeEnded(start, failure));
    }
  }

  private synchronized void probeEnded(Instant start, @Nullable Throwable failure) {
    Duration time = Duration.between(start, clock.instant());
    // A longer probe was reported as a hang, or this process was paused.
    if (failure == null && time.toSeconds() < REPORT_SECONDS) {
      probeMillis.remove();
      probeMillis.add(time.toMillis());
    }
    isProbing = false;
    hasSucceeded = failure == null;
    error = failure == null ? null : String.valueOf(failure.getMessage());
    fastProbes = hasSucceeded && secondsWithoutSuccess == 0 ? fastProbes + 1 : 0;
    isRecovering &= fastProbes < FAST_PROBES && secondsWithoutProblem < MAX_RECOVERY_SECONDS;
    if (fastProbes > 0 && hasJustWoken) {
      secondsSinceRest = FAILURE_SECONDS;
    }
    isConfirmed |= hasSucceeded && secondsWithoutActivity <= REST_SECONDS;
    secondsWithoutSuccess = hasSucceeded ? 0 : secondsWithoutSuccess;
    if (hasSucceeded && !isRecovering) {
      CompletableFuture<Void> success = nextSuccess;
      nextSuccess = new CompletableFuture<>();
      success.complete(null);
    }
  }

  /** Notes for how long the log has waited for a sync. One file may hang while others do not. */
  synchronized void logWaits(int seconds) {
    long expected = syncTimes().allowance().multipliedBy(MAX_SYNCS_PER_ENTRY).toSeconds();
    secondsWithoutLogSync = (int) Math.max(0, seconds - expected);
  }

  /** Returns how long the latest probes have taken. */
  public synchronized SyncTimes syncTimes() {
    List<Long> sorted = probeMillis.stream().sorted().toList();
    return new SyncTimes(folder, sorted.get(MEASURED_PROBES / 2), sorted.get(MEASURED_PROBES - 1));
  }

  /**
   * Returns whether the event loop may write to the disk. False until the first probe has ended,
   * and after a hang until the disk is fast again.
   */
  public synchronized boolean isWritable() {
    return hasSucceeded && !isRecovering && problem() == null;
  }

  /** Returns whether the disk has had no problem for as long as it takes to find a failure. */
  synchronized boolean isSteady() {
    return problem() == null && secondsWithoutProblem >= FAILURE_SECONDS;
  }

  /** Returns the problem of the disk; null if it has none, or only for a moment. */
  public synchronized @Nullable DiskProblem problem() {
    int seconds = Math.max(secondsWithoutSuccess, secondsWithoutLogSync);
    return seconds < REPORT_SECONDS
        ? null
        : new DiskProblem(folder, error, seconds >= FAILURE_SECONDS);
  }
}
