package dev.drover.controller;

/**
 * Thrown by the planner of a daemon if even the built-in rules cannot decide. A decision has no
 * side effects, so the caller does nothing and retries. A new process would fail in the same way.
 */
public final class DecisionFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public DecisionFailedException(Throwable cause) {
    super(
        "Drover cannot decide because of a bug (%s): services keep running, but none is started, moved or recovered. Revert the last change, and report the bug with the log."
            .formatted(cause),
        cause,
        false,
        false);
  }
}
