package dev.drover.daemon.simulation;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** Checks what the steps of a story expect, beyond the guarantees of every story. */
final class Expectations {
  private final SimulatedCluster cluster;
  private final Set<String> protectedServices = new HashSet<>();

  Expectations(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  void requireRunning(String service) {
    if (cluster.machines().stream().noneMatch(machine -> machine.services.runs(service))) {
      cluster.violate(Violation.Guarantee.PROGRESS, service + " runs nowhere");
    }
  }

  void requirePromoted(SimulatedMachine machine, String service) {
    if (machine.services.state(service) != SimulatedServices.State.PROMOTED) {
      cluster.violate(
          Violation.Guarantee.PROGRESS, service + " is not promoted on " + machine.name);
    }
  }

  void requireStopped(String service) {
    for (SimulatedMachine machine : cluster.machines()) {
      if (machine.services.state(service).isActive()) {
        cluster.violate(Violation.Guarantee.CHANGE_KEPT, service + " runs on " + machine.name);
      }
    }
  }

  /** Requires that only one machine passes the role check of a service, and returns the end. */
  Runnable watchRoleCheck(SimulatedMachine machine, String service) {
    AtomicBoolean isEnded = new AtomicBoolean();
    cluster.time.every(
        Duration.ofMillis(10),
        () -> {
          if (isEnded.get()) {
            return;
          }
          List<String> passing =
              cluster.machines().stream()
                  .filter(each ->
                      each.member().flatMap(m -> m.health().servedRole(service)).isPresent())
                  .map(each -> each.name)
                  .toList();
          if (!passing.equals(List.of(machine.name))) {
            cluster.violate(
                Violation.Guarantee.LEFT_ALONE,
                "the role check of %s passes on %s, expected %s"
                    .formatted(service, passing, machine.name));
          }
        });
    return () -> isEnded.set(true);
  }

  void requireAbsent(SimulatedMachine machine, String service) {
    if (machine.services.runs(service)) {
      cluster.violate(Violation.Guarantee.ACTIVE_ONCE, service + " still runs on " + machine.name);
    }
  }

  /** Lets the cluster catch up on what it was not allowed to do during maintenance. */
  void endProtection() {
    protectedServices.clear();
  }

  /** Requires that a service runs on a machine from now on. */
  void protect(SimulatedMachine machine, String service) {
    protectedServices.add(service);
    cluster.time.every(
        Duration.ofMillis(50),
        () -> {
          if (protectedServices.contains(service) && !machine.services.runs(service)) {
            cluster.violate(
                Violation.Guarantee.LEFT_ALONE,
                "the healthy %s on %s %s"
                    .formatted(
                        service, machine.name, machine.isOn() ? "is stopped" : "loses power"));
          }
        });
  }
}
