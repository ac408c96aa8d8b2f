package dev.drover.protocol;

/**
 * Lists what nodes of earlier releases lack, with the version of {@link MessageCodec} that
 * introduced it. Version 2 is that of release 0.3.0, versions 3 and 4 came with 0.4.0, version 5
 * with 0.5.0, version 6 with 0.6.0, and version 7 with 0.7.0.
 */
public enum Capability {
  /** The node can take part in a cluster with this release. */
  SUPPORTED_RELEASE(2),

  /** The list of nodes can be replicated. */
  NODE_LIST(2),

  /** Members apply policies on top of their rules. */
  POLICIES(2),

  /** Members know the option that marks a migration from Pacemaker. */
  MIGRATION(2),

  /** Nodes know remote nodes. */
  REMOTE_NODES(2),

  /** Members report their health, and hand over votes. */
  HEALTH(3),

  /** Nodes run health checks and role commands. */
  CHECKS(3),

  /** Members know policies that are marked {@code fail-closed}. */
  FAIL_CLOSED(3),

  /** Members read an infinite number of fencing attempts. */
  INFINITE_ATTEMPTS(3),

  /** A host name may contain underscores. */
  UNDERSCORES_IN_HOSTS(3),

  /** Members know the watchdog as a fencing level. */
  WATCHDOG_LEVELS(4),

  /** Members know operators' requests for fencing. */
  FENCING_REQUESTS(4),

  /** Members read the timeout of nodes from a cluster file. */
  NODE_TIMEOUT(4),

  /** Nodes read the passwords of agents from files. */
  SECRET_FILES(4),

  /** The entry of a configuration file can remove overrides. */
  OVERRIDE_REMOVALS(4),

  /** Nodes try checks, report their states, and know their HTTP settings. */
  CHECK_DETAILS(5),

  /** A member of a pair can take over without fencing. */
  TAKEOVER(5),

  /** A leader ends a switchover before it expires. */
  SWITCHOVER(5),

  /** Members read the witnesses of a cluster file. */
  WITNESSES(5),

  /** Members read durations with a fraction or several units. */
  COMPOUND_DURATION(5),

  /** A leader ends the return of a switchover when that is no longer safe. */
  SWITCHOVER_RETURN(6),
  /** Nodes run examinations. */
  EXAMINATION(6),

  /** Members tell each other whom they follow, and what they have done without a leader. */
  LEADERLESS_QUESTIONS(6),

  /** The members of a pair take turns to fence. */
  FENCING_TURNS(6),

  /** Checks read block times. */
  BLOCK_TIME(6),

  /** A leader lets signers wait for their handover. */
  HANDOVER(6),

  /** Nodes know the exit codes by which a unit reports another signer. */
  OTHER_SIGNER(6),

  /** Members read the former names of cluster options. */
  FORMER_NAMES(6),

  /** Members read the passwords of alerts from files. */
  ALERT_SECRET_FILES(6),

  /** The guard of a unit covers its containers. */
  CONTAINER_GUARD(7),

  /** Nodes read a block time when the leader asks for it. */
  EXTRA_BLOCK_READS(7),

  /** A leader finds out who has the key of a validator, and nodes check key files. */
  VALIDATOR_KEY(7);

  private final int version;

  Capability(int version) {
    this.version = version;
  }

  /** Returns the first version of the protocol that has this capability. */
  public int version() {
    return version;
  }
}
