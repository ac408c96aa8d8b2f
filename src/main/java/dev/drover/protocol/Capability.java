package dev.drover.protocol;

/**
 * Lists what nodes of earlier releases lack, with the version of {@link MessageCodec} that
 * introduced it. Version 5 is that of release 0.5.0, version 6 came with 0.6.0, and version 7 with
 * 0.7.0.
 */
public enum Capability {
  /** The node runs 0.5.0 or a later release. Changes are refused while a member lacks this. */
  SUPPORTED_RELEASE(5),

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
  VALIDATOR_KEY(7),

  /** Members check the version of a record of eligibility, and a leader obeys its marks. */
  ELIGIBILITY(7),

  /** A leader continues the restart of a promotable clone, one instance at a time. */
  ROLLING_RESTART(7),

  /** Members check the rules of a backup as stored ones, and a leader reports unloadable rules. */
  STORED_RULES(8);

  private final int version;

  Capability(int version) {
    this.version = version;
  }

  /** Returns the first version of the protocol that has this capability. */
  public int version() {
    return version;
  }
}
