package dev.drover.model.status;

import java.util.Arrays;

/**
 * Why Drover records a failure that no agent has reported: the state of the service is unknown, and
 * a stop must follow. All releases store these reasons, so their texts must not change.
 */
public enum Interruption {
  OPERATION("the operation was interrupted"),
  STOP("its stop was interrupted"),
  DEMOTION("its demotion was interrupted"),
  RECOVERY("it has not been stopped since an earlier failure");

  private final String reason;

  Interruption(String reason) {
    this.reason = reason;
  }

  /** Returns the failure to record. */
  public OperationResult result() {
    return new OperationResult(OperationResult.ERROR, OcfExitCode.GENERIC_ERROR, reason);
  }

  /** Whether a record is such a failure. */
  public static boolean isReasonOf(OperationRecord record) {
    return record.status() == OperationResult.ERROR
        && Arrays.stream(values()).anyMatch(each -> each.reason.equals(record.exitReason()));
  }
}
