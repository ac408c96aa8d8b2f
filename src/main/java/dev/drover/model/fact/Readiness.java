package dev.drover.model.fact;

/** Lists how ready an instance of a clone is for the promoted role, the readiest first. */
public enum Readiness {
  /**
   * The instance is fully ready. This applies to every instance without a {@link LimitedReadiness}.
   */
  READY,
  /** The instance could be promoted now, but has failed repeatedly on its node. */
  UNRELIABLE,
  /** The instance is promoted, but its health checks fail and have not passed since it started. */
  PROMOTED_WITHOUT_SERVING,
  /** The health checks of the instance have not passed yet, or no longer pass. */
  UNCHECKED,

  /** The promotion of the instance has failed repeatedly on its node. */
  CANNOT_BE_PROMOTED,
  /** The instance has to start before it can be promoted. */
  NOT_RUNNING
}
