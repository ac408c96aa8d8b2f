package dev.drover.daemon.simulation;

import java.util.Optional;

/** Gives the guest's machine power exactly while the service {@code vm} runs on some host. */
public final class Hypervisor {
  private final SimulatedCluster cluster;
  private boolean isVmRunning;
  private String lastHost = "n1";

  Hypervisor(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Whether a machine can be turned on. */
  boolean supplies(String machine) {
    return isVmRunning || !cluster.setup.isGuest(machine);
  }

  /** Returns the node on which {@code vm} ran last. */
  public String lastHost() {
    return lastHost;
  }

  Optional<SimulatedMachine> guest() {
    return cluster.machines().stream()
        .filter(machine -> cluster.setup.isGuest(machine.name))
        .findFirst();
  }

  /** Follows the state of {@code vm}, which may have changed on a host. */
  void update(SimulatedMachine host) {
    Optional<SimulatedMachine> guest = guest();
    if (guest.isEmpty() || guest.get() == host) {
      return;
    }
    SimulatedServices.State state = host.services.state(Setup.VM);
    if (state == SimulatedServices.State.STARTED) {
      lastHost = host.name;
      if (!isVmRunning) {
        isVmRunning = true;
        guest.get().powerOn(cluster.time.random("hypervisor").between(1_000, 5_000));
      }
    } else if (state == SimulatedServices.State.STOPPING
        && cluster.time.random("hypervisor").chance(0.5)) {
      // The agent asks the guest to shut down before it destroys it.
      guest.get().shutDown();
    } else if (cluster.machines().stream()
        .noneMatch(machine -> machine.services.state(Setup.VM).isActive())) {
      isVmRunning = false;
      guest.get().powerOff();
    }
  }
}
