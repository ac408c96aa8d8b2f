package dev.drover.daemon.simulation;

import java.time.Duration;

/** Checks what the steps of a story expect, beyond the guarantees of every story. */
final class Expectations {
  private final SimulatedCluster cluster;

  Expectations(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  void requireRunning(String service) {
    if (cluster.machines().stream().noneMatch(machine -> runs(machine, service))) {
      throw new Violation(Violation.Guarantee.PROGRESS, cluster.time, service + " runs nowhere");
    }
  }

  void requireStopped(String service) {
    for (SimulatedMachine machine : cluster.machines()) {
      if (machine.services.state(service).isActive()) {
        throw new Violation(
            Violation.Guarantee.CHANGE_KEPT, cluster.time, service + " runs on " + machine.name);
      }
    }
  }

  /** Requires that a service runs on a machine from now on. */
  void protect(SimulatedMachine machine, String service) {
    cluster.time.every(
        Duration.ofMillis(50),
        () -> {
          if (!runs(machine, service)) {
            throw new Violation(
                Violation.Guarantee.LEFT_ALONE,
                cluster.time,
                "the healthy %s on %s %s"
                    .formatted(
                        service, machine.name, machine.isOn() ? "is stopped" : "loses power"));
          }
        });
  }

  private static boolean runs(SimulatedMachine machine, String service) {
    SimulatedServices.State state = machine.services.state(service);
    return state == SimulatedServices.State.STARTED || state == SimulatedServices.State.PROMOTED;
  }
}
