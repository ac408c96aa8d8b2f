package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.daemon.simulation.Violation.Guarantee;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks a pair without fencing. A service with the mark runs twice only if the members were apart,
 * and not for long after they have met again. A service without the mark never does.
 */
final class DoubleRunCheck {
  /** After this time together, the member whose history is lost has stopped deciding. */
  private static final long START_MILLIS = 20_000;

  /** The same for the end of all extra copies, whose agents may be slow. */
  private static final long STOP_MILLIS = 90_000;

  /** Both limits for a {@link GivenFile}, whose agents and disks are quick. */
  private static final long GIVEN_FILE_MILLIS = 5_000;

  private final SimulatedCluster cluster;
  private long apartMillis = -STOP_MILLIS;

  DoubleRunCheck(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Whether a service may start although it is active on the other member. */
  boolean permitsSecondStart(String service) {
    return cluster.changes.latestFile().marks(service)
        && cluster.time.millis() - apartMillis < limit(START_MILLIS);
  }

  void observe() {
    if (areApart()) {
      apartMillis = cluster.time.millis();
    }
    for (String service : singleServices()) {
      if (members().filter(machine -> machine.services.runs(service)).count() < 2) {
        continue;
      }
      if (!cluster.changes.latestFile().marks(service)) {
        cluster.violate(Guarantee.ACTIVE_ONCE, service + " runs twice, and has lost its mark");
      } else if (cluster.time.millis() - apartMillis > limit(STOP_MILLIS)
          && !isStopHindered(service)) {
        cluster.violate(Guarantee.ACTIVE_ONCE, service + " still runs twice after the split");
      }
    }
  }

  private long limit(long millis) {
    return cluster.setup.file() == null ? millis : GIVEN_FILE_MILLIS;
  }

  private List<String> singleServices() {
    GivenFile file = cluster.setup.file();
    return file == null
        ? cluster.setup.singleServices()
        : file.markedServices().stream().filter(service -> !file.isCloned(service)).toList();
  }

  private Stream<SimulatedMachine> members() {
    return cluster.setup.memberNames().stream().map(cluster::machine);
  }

  private boolean isStopHindered(String service) {
    return cluster.faults.ongoing.wasInMaintenanceWithin(Duration.ofMillis(STOP_MILLIS))
        || cluster.machines().stream()
            .anyMatch(machine -> machine.services.failedStops.contains(service));
  }

  /** A member whose daemon cannot work is apart from the other one, too. */
  private boolean areApart() {
    return members().anyMatch(this::lacksConnection)
        || cluster.faults.ongoing.has(Kind.LOSE_PACKETS)
        || members()
            .anyMatch(machine ->
                !machine.isRunning()
                    || !machine.process().threads.isResponsive()
                    || machine.cannotWork());
  }

  private boolean lacksConnection(SimulatedMachine member) {
    return members()
        .anyMatch(
            other -> other != member && !cluster.network.isConnected(member.name, other.name));
  }
}
