package dev.drover.model.fact;

/** The ranks of reasons to fence a node. Reports show the reason with the lowest rank. */
public final class ReasonRank {

  /** The state of the node or of the cluster. */
  public static final int NODE_REPORT = 0;

  /** A resource that failed or may be active there. */
  public static final int HISTORY = 1;

  /** A resource that may be active on a remote node. */
  public static final int REMOTE_HISTORY = 100_000;

  /** A consequence of other conclusions. This and all higher ranks do not come from reports. */
  public static final int DERIVED = 1_000_000;

  public static final int LOST_TICKET = 1_000_001;
  public static final int LOST_CONNECTION = 2_000_000;
  public static final int LOST_CONNECTION_WITH_ACTIVE_RESOURCES = 2_000_001;
  public static final int LOST_CONNECTION_WITH_UNKNOWN_RESOURCES = 2_000_002;
  public static final int UNCLEAN_GUEST = 3_000_000;

  private ReasonRank() {}
}
