package dev.drover.daemon.command.changes;

import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.state.ClusterStateSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the rules that have passed the latest preview, because they are applied right
 * afterwards. The preview includes their trial on this member. On the event loop only.
 */
public final class PreviewedRules {

  private static final Duration MAX_AGE = Duration.ofSeconds(30);

  private record Subject(
      Map<String, String> files,
      long configurationIndex,
      long nodesVersion,
      ReportedClusterStatus status) {

    static Subject of(Map<String, String> files, ClusterStateSnapshot cluster) {
      return new Subject(
          files, cluster.configurationIndex(), cluster.nodesVersion(), cluster.status());
    }
  }

  private final InstantSource monotonicClock;
  private @Nullable Subject latest;
  private Instant expiry = Instant.MIN;

  public PreviewedRules(InstantSource monotonicClock) {
    this.monotonicClock = monotonicClock;
  }

  /** Notes that rules have decided about a cluster without a failure. */
  void remember(Map<String, String> files, ClusterStateSnapshot cluster) {
    latest = Subject.of(files, cluster);
    expiry = monotonicClock.instant().plus(MAX_AGE);
  }

  /**
   * Returns whether rules have just been tried with the present configuration, nodes and status.
   */
  boolean includes(Map<String, String> files, ClusterStateSnapshot cluster) {
    return monotonicClock.instant().isBefore(expiry) && Subject.of(files, cluster).equals(latest);
  }
}
