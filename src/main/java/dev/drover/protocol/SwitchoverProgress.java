package dev.drover.protocol;

import org.jspecify.annotations.Nullable;

/**
 * States how far a switchover has come.
 *
 * @param text the same for people, with the cause of a failure
 * @param phase null until the service has arrived or failed, and if this leader has not ended the
 *     switchover itself.
 */
public record SwitchoverProgress(Stage stage, String text, @Nullable Phase phase) {
  /** The stages of a switchover. A command of the last release could not read a further one. */
  public enum Stage {
    MOVING,
    /** The role has moved, but the agent's promotion scores would still move it back. */
    AWAITING_SCORES,
    COMPLETED,
    FAILED,
    TIMED_OUT
  }

  /** What follows the move. */
  public enum Phase {
    WATCHING,
    /** After a failure, an agent has yet to report which instances have the newest data. */
    AWAITING_DATA,
    RETURNING,
    FINISHED
  }

  public SwitchoverProgress(Stage stage, String text) {
    this(stage, text, null);
  }

  public boolean hasEnded() {
    return stage != Stage.MOVING && stage != Stage.AWAITING_SCORES && phase != Phase.RETURNING;
  }

  /** Returns the progress after a later answer of the leader. */
  public SwitchoverProgress followedBy(SwitchoverProgress latest) {
    // A leader that has not ended the return itself does not know why it began.
    boolean lacksCause = latest.hasEnded() && phase == Phase.RETURNING && latest.phase == null;
    return lacksCause ? new SwitchoverProgress(Stage.FAILED, text) : latest;
  }

  /** Whether another progress differs at most in its text. */
  public boolean isAsFarAs(SwitchoverProgress other) {
    return stage == other.stage && phase == other.phase;
  }
}
