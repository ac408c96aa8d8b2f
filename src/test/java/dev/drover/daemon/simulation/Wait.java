package dev.drover.daemon.simulation;

/**
 * Lists all reasons for which a checker accepts that a service is down. Each is a row of the tables
 * of waits in docs/guarantees.md. Whether one applies follows from the machines, their disks and
 * the faults, and never from what a daemon says.
 */
public enum Wait {
  FENCING_FAILS("[Fencing fails]"),
  NO_MAJORITY("Half of the votes or more are missing"),
  BOOTED_ALONE("One of two members has booted"),
  NO_VOTE("One of two members has [given up its vote]"),
  FAILED_START("A failed start has banned"),
  STANDBY_OR_MAINTENANCE("A node is in standby or maintenance"),
  LAGGING_BACKUP("With [no-lagging-backup]"),
  HANDOVER("A signer with a [handover]"),
  NO_CAPACITY("No node has the [capacity]"),
  SLOW_START("The service is starting"),
  PROMOTION_SCORES("An instance is starting"),
  CHECK_STARTUP("The service hangs or stalls"),
  INTERRUPTED_AGENT("The daemon crashes while an agent"),
  LOST_SPLIT("A pair splits while the service"),
  PREFERRED_NODE("A constraint prefers another node"),
  PAIR_WITHOUT_FENCING("One of two members is lost, fencing is disabled"),
  PAIR_IN_MAINTENANCE("One of two members is lost while every resource is in maintenance"),
  CHANGE_OF_NODES("A [change of nodes]"),
  SHUTDOWN_LOCK("With `shutdown-lock`"),
  FAILING_AGENT("An agent keeps failing"),
  ONLY_VOTER_HANGS("The disk of the only member with a vote hangs"),
  NO_LEASE("Only its [watchdog]"),
  PARTIAL_NETWORK("Some machines reach only a part");

  /** The words with which the row begins. */
  public final String row;

  Wait(String row) {
    this.row = row;
  }
}
