package dev.drover.daemon.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A blockchain that other validators continue, and the height that each machine has of it. A
 * machine catches up at once when it runs a node of the chain, and has its network.
 */
public final class SimulatedChain {
  private static final Duration BLOCK_TIME = Duration.ofSeconds(2);
  private static final int LAG_BLOCKS = 200;

  /** The machine of each present halt that has received the last block alone; empty for none. */
  final List<String> halts = new ArrayList<>();

  /** The machines that follow the chain far behind its tip. */
  public final List<String> laggingMachines = new ArrayList<>();

  /** The machines that have lost their database, and stay at the height 0. */
  public final List<String> emptyMachines = new ArrayList<>();

  private final SimulatedCluster cluster;
  private final Map<String, Long> heights = new HashMap<>();
  private long tip = 5000;

  SimulatedChain(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Begins to produce blocks, which some services follow. */
  void start(List<String> services) {
    cluster.time.every(BLOCK_TIME, () -> addBlock(services));
  }

  public boolean isHalted() {
    return !halts.isEmpty();
  }

  private void addBlock(List<String> services) {
    if (!isHalted()) {
      tip++;
    }
    for (SimulatedMachine machine : cluster.machines()) {
      if (services.stream().anyMatch(machine.services::runs)
          && cluster.network.reachesPowerSwitch(machine.name)) {
        heights.put(machine.name, halts.contains(machine.name) ? tip + 1 : tip);
      }
    }
  }

  long heightOn(String machine) {
    if (emptyMachines.contains(machine)) {
      return 0;
    }
    long height = heights.getOrDefault(machine, 5000L);
    return laggingMachines.contains(machine) ? height - LAG_BLOCKS : height;
  }
}
