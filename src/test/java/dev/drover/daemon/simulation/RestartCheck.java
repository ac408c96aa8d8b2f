package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.SimulatedServices.State;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that each {@code worker} restarts when {@code queue} gains an instance, as its order says.
 */
final class RestartCheck {
  /** After maintenance, the probes that it has delayed may still hold a restart for so long. */
  private static final Duration MAINTENANCE_EFFECT = Duration.ofSeconds(30);

  private final SimulatedCluster cluster;

  /** For each node whose {@code worker} must restart, the start that requires it. */
  private final Map<String, String> dueRestarts = new HashMap<>();

  RestartCheck(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  void stateChanged(SimulatedMachine machine, String service, State before, State after) {
    if (service.equals("worker") && after != State.STARTED) {
      dueRestarts.remove(machine.name);
    } else if (service.equals("queue")
        && before == State.STARTING
        && after == State.STARTED
        && cluster.changes.file().manages("worker")
        && !cluster.faults.ongoing.wasInMaintenanceWithin(MAINTENANCE_EFFECT)) {
      String start =
          "queue started on %s at %d s".formatted(machine.name, cluster.time.millis() / 1000);
      cluster.machines().stream()
          .filter(other -> other.services.runs("worker"))
          .forEach(other -> dueRestarts.put(other.name, start));
    }
  }

  Optional<String> findMissingRestart(List<SimulatedMachine> group) {
    return Partitions.namesOf(group).stream()
        .filter(dueRestarts::containsKey)
        .map(node ->
            "worker on %s has not restarted since %s".formatted(node, dueRestarts.get(node)))
        .findFirst();
  }
}
