package dev.drover.transport.peer;

import dev.drover.transport.peer.SiteConfiguration.ElectionTimeout;
import dev.drover.transport.peer.SiteConfiguration.Heartbeat;
import dev.drover.transport.peer.SiteConfiguration.Timeouts;
import java.time.Duration;

/** The periods of a site file that follow from a node timeout. */
public record SitePeriods(Heartbeat heartbeat, ElectionTimeout election, Timeouts grace) {
  public static final SitePeriods DEFAULT =
      new SitePeriods(Heartbeat.DEFAULT, ElectionTimeout.DEFAULT, Timeouts.DEFAULT);

  /**
   * Derives the periods. Suspecting a node or electing another leader does no harm, so both take
   * only a tenth of the timeout, and at most 2 s, which the leases of watchdogs outlast. The
   * interval of heartbeats stays, so that nodes with different timeouts work together.
   */
  public static SitePeriods of(Duration nodeTimeout) {
    if (nodeTimeout.compareTo(Heartbeat.DEFAULT.timeout()) <= 0) {
      return DEFAULT;
    }
    Duration timeout = nodeTimeout.compareTo(Timeouts.MAX) > 0 ? Timeouts.MAX : nodeTimeout;
    Duration interval = Heartbeat.DEFAULT.interval();
    int usual = Heartbeat.DEFAULT.missed();
    long missed = Math.max(usual, Math.min(2L * usual, timeout.dividedBy(10).dividedBy(interval)));
    Heartbeat heartbeat = new Heartbeat(interval, (int) missed);
    Timeouts grace = Timeouts.DEFAULT;
    return new SitePeriods(
        heartbeat,
        new ElectionTimeout(heartbeat.timeout().dividedBy(2), heartbeat.timeout()),
        new Timeouts(grace.restart(), grace.unresponsive(), grace.boot(), timeout));
  }
}
