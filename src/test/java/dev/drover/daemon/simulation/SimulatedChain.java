package dev.drover.daemon.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A blockchain that other validators continue, and the height that each machine has of it. A
 * machine catches up at once when it runs a node of the chain, and has its network.
 */
public final class SimulatedChain {
  public static final Duration BLOCK_TIME = Duration.ofSeconds(2);
  static final int LAG_BLOCKS = 200;
  private static final long FIRST_HEIGHT = 5000;
  private static final int UNSYNCED_BLOCKS = 6;

  private record Lag(String machine, long blocks) {}

  /** The machine of each present halt that has received the last block alone; empty for none. */
  final List<String> halts = new ArrayList<>();

  /** The machines that have lost their database, and stay at the height 0. */
  public final List<String> emptyMachines = new ArrayList<>();

  private final SimulatedCluster cluster;
  private final Map<String, Long> heights = new HashMap<>();
  private final Map<Long, Instant> blockTimes = new HashMap<>();
  private final List<Lag> lags = new ArrayList<>();
  private long tip = FIRST_HEIGHT;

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

  /** Returns the height of the newest block that the other validators have. */
  public long tip() {
    return tip;
  }

  /** Keeps a machine some blocks behind the tip, and returns what ends that. */
  Runnable lag(String machine, long blocks) {
    Lag lag = new Lag(machine, blocks);
    lags.add(lag);
    return () -> lags.remove(lag);
  }

  void setHeight(String machine, long height) {
    heights.put(machine, height);
  }

  void loseNewestBlocks(String machine) {
    if (hasVotes()) {
      heights.computeIfPresent(machine, (name, height) -> height - UNSYNCED_BLOCKS);
    }
  }

  private long lagOf(String machine) {
    return lags.stream()
        .filter(lag -> lag.machine.equals(machine))
        .mapToLong(Lag::blocks)
        .max()
        .orElse(0);
  }

  private void addBlock(List<String> services) {
    if (!isHalted()) {
      tip++;
      makeBlock(tip);
    }
    for (SimulatedMachine machine : cluster.machines()) {
      if ((services.stream().anyMatch(machine.services::runs) || machine.signer.canSign())
          && cluster.network.reachesPowerSwitch(machine.name)) {
        long newest = halts.contains(machine.name) ? tip + 1 : tip;
        makeBlock(newest);
        deliver(machine, newest);
      }
    }
  }

  private void makeBlock(long height) {
    blockTimes.putIfAbsent(height, cluster.startTime.plus(cluster.time.now()));
  }

  private void deliver(SimulatedMachine machine, long newest) {
    if (!hasVotes()) {
      heights.put(machine.name, newest);
      return;
    }
    long last = newest - lagOf(machine.name);
    for (long height = heights.getOrDefault(machine.name, FIRST_HEIGHT) + 1;
        height <= last;
        height++) {
      heights.put(machine.name, height);
      machine.signer.vote();
    }
  }

  /** With votes, a machine falls behind block by block. Without them, its height drops at once. */
  private boolean hasVotes() {
    return cluster.setup.signer().isPresent();
  }

  long heightOn(String machine) {
    if (emptyMachines.contains(machine)) {
      return 0;
    }
    long height = heights.getOrDefault(machine, FIRST_HEIGHT);
    return hasVotes() ? height : height - lagOf(machine);
  }

  /** Returns when a block was made, by a clock without an error. */
  Instant timeOf(long height) {
    return blockTimes.getOrDefault(
        height, cluster.startTime.minus(BLOCK_TIME.multipliedBy(FIRST_HEIGHT - height)));
  }
}
