package dev.drover.protocol;

/**
 * States how far a switchover has come.
 *
 * @param text the same for people, with the cause of a failure
 */
public record SwitchoverProgress(Stage stage, String text) {
  /** The stages of a switchover. */
  public enum Stage {
    MOVING,
    /** The role has moved, but the agent's promotion scores would still move it back. */
    AWAITING_SCORES,
    COMPLETED,
    FAILED,
    TIMED_OUT
  }

  public boolean hasEnded() {
    return stage != Stage.MOVING && stage != Stage.AWAITING_SCORES;
  }
}
