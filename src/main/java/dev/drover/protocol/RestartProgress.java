package dev.drover.protocol;

/**
 * States how far a rolling restart has come.
 *
 * @param id identifies the restart, also for the next leader
 * @param text the same for people, with the cause of a failure
 */
public record RestartProgress(long id, Stage stage, String text) {
  /** The stages of a restart. */
  public enum Stage {
    IN_PROGRESS,
    COMPLETED,
    FAILED,
    TIMED_OUT
  }

  public boolean hasEnded() {
    return stage != Stage.IN_PROGRESS;
  }
}
