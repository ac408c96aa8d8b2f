package dev.drover.model.fact;

/** Lists how ready an instance of a clone is for the promoted role, the readiest first. */
public enum Readiness {
  /** Nothing speaks against the instance. This needs no fact. */
  READY,
  /** It could take the role now, but is likely to fail again. */
  UNRELIABLE,
  /** It has the role, but does not serve. */
  PROMOTED_WITHOUT_SERVING,
  /** It runs, but is not known to serve. */
  UNCHECKED,
  /** It has to start first. */
  NOT_RUNNING
}
