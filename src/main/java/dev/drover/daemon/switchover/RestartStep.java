package dev.drover.daemon.switchover;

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
}
