package dev.drover.protocol;

/**
 * Lists what a node may lack, with the version of {@link MessageCodec} that introduced it. Once
 * every supported release has a capability, it is deleted together with the code for its absence.
 */
public enum Capability {
  /** The node runs {@link #OLDEST_RELEASE} or later. Changes are refused while one lacks this. */
  SUPPORTED_RELEASE(7),

  /** Responses have events, values of attributes and autostarts in their {@link ResponseData}. */
  TYPED_RESULTS(8),

  /** Members check the rules of a backup as stored ones, and a leader reports unloadable rules. */
  STORED_RULES(8),

  /** Members give a cluster file its defaults, such as monitors and retries. */
  FILE_DEFAULTS(8),

  /** The members of a pair fence in the slots that their logs name. */
  FENCING_SLOTS(8),

  /** The node tells what its clocks show. */
  CLOCK_READING(8),

  /** Members wait longer for a silent node whose fencing device is a hypervisor. */
  VIRTUAL_NODE_TIMEOUT(8),

  /** A member of a pair keeps its log against the later one of a member that has started alone. */
  LONE_START(8),

  /** Members keep the revisions of the policy. */
  POLICY_REVISIONS(8),

  /** A member can load the classes of rules that the leader has compiled and tried. */
  SHARED_TRIAL(8),

  /** The node reads the journal of a unit. An older worker would not answer at all. */
  JOURNAL(8),

  /** The node knows a check's {@code on-fail}. An older one would fail each monitor with it. */
  REPORTING_CHECKS(8);

  /** The oldest release whose nodes and commands are supported. */
  public static final String OLDEST_RELEASE = "0.7.0";

  private final int version;

  Capability(int version) {
    this.version = version;
  }

  /** Returns the first version of the protocol that has this capability. */
  public int version() {
    return version;
  }
}
