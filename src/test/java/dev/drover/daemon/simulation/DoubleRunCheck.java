package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.daemon.simulation.Violation.Guarantee;
import java.time.Duration;

/**
 * Checks a pair without fencing. A service with the mark runs twice only if the members were apart,
 * and not for long after they have met again. A service without the mark never does.
 */
final class DoubleRunCheck {
  /** After this time together, the member whose history is lost has stopped deciding. */
  private static final long START_MILLIS = 20_000;

  /** The same for the end of all extra copies, whose agents may be slow. */
  private static final long STOP_MILLIS = 90_000;

  private final SimulatedCluster cluster;
  private long apartMillis = -STOP_MILLIS;

  DoubleRunCheck(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Whether a service may start although it is active on the other member. */
  boolean permitsSecondStart(String service) {
    return cluster.changes.latestFile().marks(service)
        && cluster.time.millis() - apartMillis < START_MILLIS;
  }

  void observe() {
    if (areApart()) {
      apartMillis = cluster.time.millis();
    }
    for (String service : cluster.setup.singleServices()) {
      if (!cluster.machines().stream().allMatch(machine -> machine.services.runs(service))) {
        continue;
      }
      if (!cluster.changes.latestFile().marks(service)) {
        cluster.violate(Guarantee.ACTIVE_ONCE, service + " runs twice, and has lost its mark");
      } else if (cluster.time.millis() - apartMillis > STOP_MILLIS && !isStopHindered()) {
        cluster.violate(Guarantee.ACTIVE_ONCE, service + " still runs twice after the split");
      }
    }
  }

  private boolean isStopHindered() {
    return cluster.faults.ongoing.wasInMaintenanceWithin(Duration.ofMillis(STOP_MILLIS))
        || cluster.machines().stream().anyMatch(machine -> machine.services.hasFailedToStop);
  }

  /** A member whose daemon cannot work is apart from the other one, too. */
  private boolean areApart() {
    return !cluster.network.isConnected("n1", "n2")
        || cluster.faults.ongoing.has(Kind.LOSE_PACKETS)
        || cluster.machines().stream()
            .anyMatch(
                machine ->
                    !machine.isRunning()
                        || !machine.process().threads.isResponsive()
                        || machine.cannotWork());
  }
}
