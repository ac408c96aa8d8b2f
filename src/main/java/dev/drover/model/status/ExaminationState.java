package dev.drover.model.status;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What the leader knows of one examination.
 *
 * @param subject null if this stands for everything on the node that is not listed
 * @param time when it has last ended; null if it has not under this leader
 * @param detail what was found, or why it is only assumed; may be empty
 */
public record ExaminationState(
    String node,
    @Nullable ExaminationSubject subject,
    Verdict verdict,
    @Nullable Instant time,
    String detail) {
  /** Lists the states of an examination. */
  public enum Verdict {
    FAILED,
    /** It has failed, but no rule says what that means. */
    UNJUDGED,
    PENDING,
    ASSUMED,
    PASSED
  }
}
