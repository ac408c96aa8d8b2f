package dev.drover.model.status;

/**
 * Says in the result of a signer's operation that its data directory was full. A client may then
 * have voted without recording it. So the leader cannot learn of the end before it learns of that.
 */
public final class FullDisk {
  private static final String REASON = "its data directory is full";

  private FullDisk() {}

  /** Adds that to a result. A detection of another signer keeps the signer stopped anyway. */
  public static OperationResult addTo(OperationResult result) {
    if (result.equals(SignerConflict.FOUND_BY_STOP)) {
      return result;
    }
    String reason = result.reason().isEmpty() ? REASON : REASON + "; " + result.reason();
    return new OperationResult(result.status(), result.exitCode(), reason);
  }

  public static boolean isReportedBy(OperationResult result) {
    return result.reason().startsWith(REASON);
  }
}
