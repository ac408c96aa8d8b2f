package dev.drover.daemon.simulation;

import java.util.HashSet;
import java.util.Set;

/**
 * The validator client of one machine. It votes at the height after each block that its machine
 * gets, from the beginning of its start or promotion to the end of its stop or demotion, even if
 * those fail. Like goloop, it knows only its own votes, and recalls them only for the height at
 * which it starts.
 */
public final class SimulatedSigner {
  private final SimulatedCluster cluster;
  private final SimulatedMachine machine;

  /** On the machine's disk, so it outlasts a loss of power, and that of the chain's database. */
  private final Set<Long> signedHeights = new HashSet<>();

  /** The height that the running client has reached; 0 before its first one. */
  private long openHeight;

  SimulatedSigner(SimulatedCluster cluster, SimulatedMachine machine) {
    this.cluster = cluster;
    this.machine = machine;
  }

  /** Whether the client has the key now. */
  public boolean canSign() {
    return cluster
        .setup
        .signer()
        .filter(signer ->
            signer.hasRoles()
                ? machine.services.mayBePromoted(signer.service())
                : machine.services.state(signer.service()).isActive())
        .isPresent();
  }

  /** Votes at the machine's open height. At the height 0, the key is no validator yet. */
  void vote() {
    if (canSign() && openHeight == 0) {
      machine.database.openForSigner(cluster.chain);
    }
    long newestBlock = cluster.chain.heightOn(machine.name);
    if (!canSign()) {
      openHeight = 0;
    } else if (newestBlock > 0 && newestBlock >= openHeight) {
      boolean isRecalled = openHeight == 0 && signedHeights.contains(newestBlock + 1);
      openHeight = newestBlock + 1;
      if (!isRecalled) {
        if (!machine.database.isFull) {
          signedHeights.add(openHeight);
        }
        cluster.log(machine.name, "votes at the height " + openHeight);
        cluster.votes.add(machine.name, openHeight);
      }
    }
  }

  /** Ends the client, which has synced its votes, but not its newest blocks. */
  void powerLost() {
    openHeight = 0;
    cluster.chain.loseNewestBlocks(machine.name);
  }
}
