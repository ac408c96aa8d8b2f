package dev.drover.daemon.simulation;

/**
 * Lists all reasons for which a checker accepts that a service is down. Whether one applies follows
 * from the machines, their disks and the faults, and never from what a daemon says.
 */
public enum Wait {
  /** Fencing fails, or no member reaches the device. */
  FENCING_FAILS,

  /** Half of the votes or more are missing, in a cluster of three or more. */
  NO_MAJORITY,

  /** A member of a pair has booted, and the other one is unreachable or has lost its log. */
  BOOTED_ALONE,

  /** The members of a pair were apart, and one has returned with an empty disk. */
  EMPTIED_PARTNER,

  /** A member of a pair has no vote or cannot write to its disk, and the other one is lost. */
  NO_VOTE,

  /** A failed start has banned the service from a node, or its promotion fails there. */
  FAILED_START,

  /** A node is in standby or maintenance. */
  STANDBY_OR_MAINTENANCE,

  /** With the policy no-lagging-backup, the backup's block height lags or is unknown. */
  LAGGING_BACKUP,

  /** A signer waits for a new block, but the chain is halted or no follower can report one. */
  HANDOVER,

  /** No node has the capacity for the service. */
  NO_CAPACITY,

  /** The service is starting, and no spare instance runs that could be promoted. */
  SLOW_START,

  /** An instance that may have the newest data is starting, so all promotions in its clone wait. */
  PROMOTION_SCORES,

  /** The service hangs or stalls within the {@code startup} time of its health checks. */
  CHECK_STARTUP,

  /** The daemon crashed while an agent started or promoted the service, so it must restart. */
  INTERRUPTED_AGENT,

  /** A pair split while the service was starting or had failed, or its daemon then crashed. */
  LOST_SPLIT,

  /** The service moves to a returning node whose preference outweighs its stickiness. */
  PREFERRED_NODE,

  /** A member of a pair is lost, fencing is disabled, and a takeover without it is not allowed. */
  PAIR_WITHOUT_FENCING,

  /** A member of a pair is lost while every resource is in maintenance, so nobody is fenced. */
  PAIR_IN_MAINTENANCE,

  /** A change of nodes needs a node that is absent. */
  CHANGE_OF_NODES,

  /** A node was shut down with {@code shutdown-lock}. */
  SHUTDOWN_LOCK,

  /** An agent keeps failing or hanging. */
  FAILING_AGENT,

  /** The disk of the only member with a vote hangs. */
  ONLY_VOTER_HANGS,

  /** Only its watchdog can fence a node that had just joined, or was shut down in maintenance. */
  NO_LEASE,

  /** Some machines reach only a part of the others. */
  PARTIAL_NETWORK
}
