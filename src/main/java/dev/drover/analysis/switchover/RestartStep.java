package dev.drover.analysis.switchover;

import dev.drover.model.status.ExaminationFault;
import dev.drover.protocol.RestartProgress;
import dev.drover.state.RestartRecord;
import org.jspecify.annotations.Nullable;

/**
 * What the leader does next in a rolling restart.
 *
 * @param awaited what the restart waits for
 * @param next the record that takes the place of the present one; null to keep that until the end
 */
public record RestartStep(RestartProgress progress, Awaited awaited, @Nullable RestartRecord next) {
  /** Lists the waits whose durations the leader measures separately. */
  public enum Awaited {
    OPERATIONS,
    PROMOTION_SCORE,
    END_OF_WATCH
  }

  /** Returns the wait for the agents of the restarted primary to say that it serves. */
  public static RestartStep awaitingService(String clone, RestartRecord record) {
    String text =
        "%s is promoted on %s, and is asked whether it serves".formatted(clone, record.primary());
    return new RestartStep(
        new RestartProgress(record.begunAt(), RestartProgress.Stage.IN_PROGRESS, text),
        Awaited.OPERATIONS,
        null);
  }

  /** Returns the end of a restart after which an agent keeps reporting an outage. */
  public static RestartStep withoutService(
      String clone, RestartRecord record, ExaminationFault outage) {
    String text =
        "the restart of %s has failed: it runs again, but %s does not serve: %s%nhint: remove that cause; see `drover status`"
            .formatted(clone, outage.subject().resource(), outage.reason());
    return new RestartStep(
        new RestartProgress(record.begunAt(), RestartProgress.Stage.FAILED, text),
        Awaited.OPERATIONS,
        null);
  }
}
