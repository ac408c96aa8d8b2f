package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.daemon.simulation.Violation.Guarantee;
import dev.drover.virtual.VirtualTime;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/**
 * Checks that the cluster commits changes again within 30 s when one member gets a bad disk or
 * keeps restarting, and nothing else is wrong.
 */
final class DecisionCheck {
  private static final Set<Kind> CAUSES =
      EnumSet.of(Kind.FILL_DISK, Kind.HANG_DISK, Kind.READ_ONLY_DISK, Kind.CRASH_LOOP);

  /** The steps that take no vote away. */
  private static final Set<Kind> HARMLESS =
      EnumSet.of(Kind.KILL_SERVICE, Kind.SET_ATTRIBUTE, Kind.CLEANUP, Kind.MOVE, Kind.PROTECT);

  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration ATTEMPT_INTERVAL = Duration.ofSeconds(2);

  /** The time from one acknowledged change to the next one. */
  private static final Duration PAUSE = Duration.ofSeconds(20);

  /** The time after which a cluster has recovered from earlier faults, if all its members run. */
  private static final long CALM_MILLIS = 45_000;

  private final SimulatedCluster cluster;
  private final VirtualTime time;

  /** Counts the events that end a series of changes. */
  private int series;

  private int acknowledgedCount;
  private long lastStepMillis;

  DecisionCheck(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.time = cluster.time;
  }

  void stepBegins(Step step, String node) {
    boolean isCovered =
        CAUSES.contains(step.kind())
            && time.millis() - lastStepMillis >= CALM_MILLIS
            && cluster.faults.ongoing.count() == 0
            && cluster.nodes.list().change() == null
            && cluster.nodes.memberNames().size() > 1
            && cluster.changes.file().option("maintenance-mode", "false").equals("false")
            && cluster.nodes.voterNames().stream()
                .allMatch(voter ->
                    cluster.machine(voter).isRunning() && cluster.raft.hasLatestLog(voter));
    stepEnds(step);
    if (isCovered) {
      int current = series;
      time.after(Duration.ZERO, () -> expectCommit(current, node));
    }
  }

  void stepEnds(Step step) {
    if (!HARMLESS.contains(step.kind())) {
      series++;
      lastStepMillis = time.millis();
    }
  }

  private void expectCommit(int current, String impaired) {
    attempt(current, impaired, acknowledgedCount, time.millis());
  }

  private void attempt(int current, String impaired, int countBefore, long sinceMillis) {
    if (current != series || !cluster.faults.ongoing.isImpaired(impaired)) {
      return;
    }
    if (acknowledgedCount > countBefore) {
      time.after(PAUSE, () -> expectCommit(current, impaired));
      return;
    }
    Duration limit = LIMIT.plus(fencingDelay());
    if (time.millis() - sinceMillis > limit.toMillis()) {
      cluster.violate(
          Guarantee.PROGRESS,
          "no change is committed for %d s, although only %s has a fault"
              .formatted(limit.toSeconds(), impaired));
    }
    cluster.operator.change(
        cluster.nodes.memberNames().stream()
            .filter(name -> !name.equals(impaired))
            .findFirst()
            .orElseThrow(),
        "amend",
        Operator.nodeAttribute(cluster.lastLeader(), "attempt", Long.toString(time.millis())),
        () -> acknowledgedCount++);
    time.after(ATTEMPT_INTERVAL, () -> attempt(current, impaired, countBefore, sinceMillis));
  }

  /** Returns the delays that the user has configured for the fencing that a pair may need. */
  private Duration fencingDelay() {
    return cluster.nodes.isPair()
        ? Duration.ofSeconds(
            (cluster.setup.has(Feature.PRIORITY_DELAY) ? 15 : 0)
                + (cluster.setup.has(Feature.DEVICE_DELAY) ? 25 : 0))
        : Duration.ZERO;
  }
}
