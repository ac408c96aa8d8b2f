package dev.drover.daemon.membership;

import dev.drover.transport.peer.SiteConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long a daemon may take to restart while its machine answers. A restart that was
 * announced has as long as a hung daemon. Restarts in a series share that time. On the event loop
 * only.
 */
public final class RestartAllowance {
  private static final class Series {
    boolean isAnnounced;

    /** The length of the absences that have ended. */
    Duration used = Duration.ZERO;

    @Nullable Instant absentSince;
    Instant returnedAt = Instant.MIN;
  }

  private final InstantSource clock;
  private final Supplier<SiteConfiguration.Timeouts> timeouts;
  private final Predicate<String> staysInCluster;
  private final Map<String, Series> nodes = new HashMap<>();

  /**
   * Creates an instance that knows no restart.
   *
   * @param staysInCluster whether a node belongs to the cluster, and has not asked to shut down
   */
  public RestartAllowance(
      InstantSource clock,
      Supplier<SiteConfiguration.Timeouts> timeouts,
      Predicate<String> staysInCluster) {
    this.clock = clock;
    this.timeouts = timeouts;
    this.staysInCluster = staysInCluster;
  }

  private Series seriesOf(String node) {
    return nodes.computeIfAbsent(node, first -> new Series());
  }

  /** Notes whether the present daemon of a node has announced that it restarts. */
  public void setAnnounced(String node, boolean isAnnounced) {
    seriesOf(node).isAnnounced = isAnnounced;
  }

  /** Handles that heartbeats are missing. A series ends if they had arrived for the boot time. */
  void absenceBegan(String node) {
    Series series = seriesOf(node);
    if (series.absentSince == null) {
      series.absentSince = clock.instant();
      if (series.returnedAt.plus(timeouts.get().boot()).isBefore(clock.instant())) {
        series.used = Duration.ZERO;
      }
    }
  }

  void absenceEnded(String node) {
    Series series = seriesOf(node);
    if (series.absentSince != null) {
      series.returnedAt = clock.instant();
      series.used = series.used.plus(Duration.between(series.absentSince, series.returnedAt));
      series.absentSince = null;
    }
  }

  void nodeLost(String node) {
    nodes.remove(node);
  }

  /** Returns what is left of the time for announced restarts; zero or less if there is none. */
  Duration timeLeft(String node) {
    Series series = seriesOf(node);
    if (!series.isAnnounced || series.absentSince == null || !staysInCluster.test(node)) {
      return Duration.ZERO;
    }
    return timeouts
        .get()
        .unresponsive()
        .minus(series.used)
        .minus(Duration.between(series.absentSince, clock.instant()));
  }

  /** Returns the time for any restart of a worker node, which opens no port to show its start. */
  Duration timeForWorker(String node) {
    return staysInCluster.test(node) ? timeouts.get().boot() : Duration.ZERO;
  }
}
