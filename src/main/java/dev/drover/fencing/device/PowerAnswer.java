package dev.drover.fencing.device;

/**
 * What the power devices of a fencing level say about a node.
 *
 * @param reason why a device did not answer; otherwise empty
 */
public record PowerAnswer(Kind kind, String reason) {
  /** The kinds of answer. */
  public enum Kind {
    /** Every outlet of the node is off. */
    OFF,
    /** A device has answered, and the node may have power. */
    ON,
    /** A device has failed, or has not answered in time. */
    SILENT,
    /** No device cuts power, or one cannot be asked. */
    UNSUPPORTED,
    /** The query gave way to another action, or was cancelled. */
    INTERRUPTED
  }

  static PowerAnswer of(Kind kind) {
    return new PowerAnswer(kind, "");
  }

  static PowerAnswer silent(String reason) {
    return new PowerAnswer(Kind.SILENT, reason);
  }
}
