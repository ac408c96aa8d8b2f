package dev.drover.daemon.rules;

/** Reports a trial that lacked time or memory, and so has not shown whether the rules are valid. */
public final class TrialAbortedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public TrialAbortedException(String message) {
    super(message);
  }

  TrialAbortedException(String message, Throwable cause) {
    super(message, cause);
  }
}
