package dev.drover.daemon.simulation;

/**
 * The validator client of one machine. It votes at the height after each block that its machine
 * gets, from the beginning of its start or promotion to the end of its stop or demotion, even if
 * those fail. Like a real client, it knows only its own votes.
 */
public final class SimulatedSigner {
  private final SimulatedCluster cluster;
  private final SimulatedMachine machine;

  /** On the machine's disk, so it outlasts a loss of power, and that of the chain's database. */
  private long lastSignedHeight;

  SimulatedSigner(SimulatedCluster cluster, SimulatedMachine machine) {
    this.cluster = cluster;
    this.machine = machine;
  }

  /** Whether the client has the key now. */
  public boolean canSign() {
    return cluster
        .setup
        .signer()
        .filter(
            signer ->
                signer.hasRoles()
                    ? machine.services.mayBePromoted(signer.service())
                    : machine.services.state(signer.service()).isActive())
        .isPresent();
  }

  /** Votes at the machine's open height. At the height 0, the key is no validator yet. */
  void vote() {
    long newestBlock = cluster.chain.heightOn(machine.name);
    if (canSign() && newestBlock > 0 && newestBlock >= lastSignedHeight) {
      lastSignedHeight = newestBlock + 1;
      cluster.log(machine.name, "votes at the height " + lastSignedHeight);
      cluster.votes.add(machine.name, lastSignedHeight);
    }
  }
}
