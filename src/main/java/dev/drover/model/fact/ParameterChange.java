package dev.drover.model.fact;

/** Says how the parameters of an operation have changed since it ran. */
public enum ParameterChange {
  /** The parameters have not changed. */
  NONE,

  /** Only private parameters differ, as in a report from which passwords were removed. */
  PRIVATE_ONLY,

  /**
   * The resource can take the new parameters while it runs. A recurring operation is scheduled
   * again; for any other operation, the agent reloads.
   */
  RELOADABLE,

  /** The new parameters need a restart or, for unfencing, another unfencing of the node. */
  RESTART,

  /**
   * No parameters were recorded for a comparison. This neither clears a failure nor repeats an
   * operation.
   */
  UNKNOWN
}
