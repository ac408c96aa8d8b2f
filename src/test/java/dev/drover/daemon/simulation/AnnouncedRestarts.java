package dev.drover.daemon.simulation;

import dev.drover.transport.peer.SiteConfiguration;
import java.util.HashMap;
import java.util.Map;

/**
 * Measures the time that an orderly restart must get: that of a hung daemon, once for a series of
 * absences.
 */
final class AnnouncedRestarts {
  private static final SiteConfiguration.Timeouts TIMEOUTS = SiteConfiguration.Timeouts.DEFAULT;

  /** The others hear a new daemon up to so much later than it has started. */
  private static final long CONNECT_MILLIS = 2_000;

  private static final class Series {
    private boolean isAnnounced;
    private long usedMillis;
    private long lastAbsentMillis;
  }

  private final SimulatedCluster cluster;
  private final Map<String, Series> nodes = new HashMap<>();

  AnnouncedRestarts(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  private Series seriesOf(String node) {
    return nodes.computeIfAbsent(node, first -> new Series());
  }

  /** Notes that a daemon exits for an orderly restart. That counts only if its node has joined. */
  void daemonExits(String node) {
    seriesOf(node).isAnnounced = !cluster.history.wasBrieflyInCluster(node);
  }

  void daemonStarted(String node) {
    Series series = seriesOf(node);
    series.isAnnounced = false;
    series.usedMillis += CONNECT_MILLIS;
  }

  /** Is called at each {@link FencingCheck#INTERVAL}. */
  void observe(SimulatedMachine machine, boolean isBroken) {
    Series series = seriesOf(machine.name);
    long now = cluster.time.millis();
    if (isBroken || !machine.isRunning()) {
      series.usedMillis += FencingCheck.INTERVAL.toMillis();
      series.lastAbsentMillis = now;
    } else if (now - series.lastAbsentMillis > TIMEOUTS.boot().toMillis() + CONNECT_MILLIS) {
      series.usedMillis = 0;
    }
  }

  boolean hasTimeLeft(String node) {
    Series series = seriesOf(node);
    return series.isAnnounced
        && series.usedMillis + CONNECT_MILLIS < TIMEOUTS.unresponsive().toMillis();
  }
}
