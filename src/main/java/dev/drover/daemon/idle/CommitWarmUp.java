package dev.drover.daemon.idle;

import dev.drover.daemon.core.NodeEventLoop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Commits a series of empty entries while this member leads a quiet cluster, so that the JVMs of
 * all members compile the code of the replication. At most one entry is pending, and none begins
 * during a real event. On the event loop only.
 */
public final class CommitWarmUp {

  /** The JVM compiles a method after 256 calls. */
  private static final int ENTRIES_PER_SERIES = 300;

  /** Limits the writes if a member keeps leaving and returning. */
  private static final Duration MIN_SERIES_INTERVAL = Duration.ofHours(1);

  /** A real commit could have to wait for an empty one that takes longer than this. */
  private static final Duration SLOW_COMMIT = Duration.ofMillis(50);

  /** So many slow commits in a row end a series. */
  private static final int MAX_SLOW_COMMITS = 5;

  /** The pause after a commit is this multiple of its duration, so that the log is mostly idle. */
  private static final int PAUSE_FACTOR = 4;

  private static final Duration MIN_PAUSE = Duration.ofMillis(20);
  private static final Duration QUIET_TIME = Duration.ofSeconds(5);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  /** Port: the replicated log. */
  @FunctionalInterface
  public interface Log {
    /**
     * Appends an entry that changes nothing.
     *
     * @return whether it was committed; empty if this member does not lead, or has other work
     */
    Optional<CompletableFuture<Boolean>> appendEmptyEntry();
  }

  private final NodeEventLoop loop;
  private final InstantSource monotonicClock;
  private final ActivityMonitor activity;
  private final Log log;

  private boolean needsSeries = true;
  private Instant earliestSeries = Instant.MIN;
  private int remainingEntries;
  private int slowCommits;

  public CommitWarmUp(
      NodeEventLoop loop, InstantSource monotonicClock, ActivityMonitor activity, Log log) {
    this.loop = loop;
    this.monotonicClock = monotonicClock;
    this.activity = activity;
    this.log = log;
  }

  public void start() {
    loop.schedule(RETRY_INTERVAL, this::appendIfDue);
  }

  /** Requests another series, because the member's daemon may be a new process. */
  public void voterReturned() {
    needsSeries = true;
  }

  private void appendIfDue() {
    Instant now = monotonicClock.instant();
    Optional<CompletableFuture<Boolean>> commit =
        isDue(now) ? log.appendEmptyEntry() : Optional.empty();
    if (commit.isEmpty()) {
      loop.schedule(RETRY_INTERVAL, this::appendIfDue);
      return;
    }
    if (remainingEntries == 0) {
      beginSeries(now);
    }
    remainingEntries--;
    loop.whenComplete(commit.get(), isCommitted -> commitEnded(isCommitted, now));
  }

  private boolean isDue(Instant now) {
    boolean mayBeginSeries = needsSeries && !now.isBefore(earliestSeries);
    return (remainingEntries > 0 || mayBeginSeries) && activity.isQuietFor(QUIET_TIME);
  }

  private void beginSeries(Instant now) {
    needsSeries = false;
    earliestSeries = now.plus(MIN_SERIES_INTERVAL);
    remainingEntries = ENTRIES_PER_SERIES;
    slowCommits = 0;
  }

  private void commitEnded(boolean isCommitted, Instant start) {
    Duration duration = Duration.between(start, monotonicClock.instant());
    if (isCommitted && duration.compareTo(SLOW_COMMIT) <= 0) {
      slowCommits = 0;
      loop.schedule(MIN_PAUSE.plus(duration.multipliedBy(PAUSE_FACTOR)), this::appendIfDue);
      return;
    }
    slowCommits++;
    if (slowCommits == MAX_SLOW_COMMITS) {
      remainingEntries = 0;
      needsSeries = true; // the machine may only be busy for now
    }
    loop.schedule(RETRY_INTERVAL, this::appendIfDue);
  }
}
