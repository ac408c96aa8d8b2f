package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
import java.util.Objects;

/**
 * States how a switchover continues.
 *
 * @param kind what follows
 * @param reason a clause for the command's output, which a line with a hint may follow
 */
@ConcludedFact(from = Stage.DIAGNOSE, until = Stage.DIAGNOSE)
public record SwitchoverVerdict(Kind kind, String reason) {
  /** Makes a rule that passes null fail, and not the switchover. */
  public SwitchoverVerdict {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(reason, "reason");
  }

  /** Lists what can follow from a verdict. Of the last four, an earlier one takes precedence. */
  public enum Kind {
    /** The switchover has failed, so that its service is to return. */
    FAILURE,
    /** A veto or refusal ends the switchover only after what the reason names. */
    HOLD,
    /** A failed switchover ends without a return, whatever that would wait for. */
    VETO,
    /** A failed switchover waits for what the reason names, unless there is a veto. */
    WAIT,
    /** A failed switchover ends without a return, unless it waits. */
    REFUSAL
  }

  /** The switchover has failed, so that its service is to return. */
  public static SwitchoverVerdict failure(String reason) {
    return new SwitchoverVerdict(Kind.FAILURE, reason);
  }

  /** A veto or refusal ends the switchover only after what the reason names. */
  public static SwitchoverVerdict hold(String reason) {
    return new SwitchoverVerdict(Kind.HOLD, reason);
  }

  /** A failed switchover ends without a return, whatever that would wait for. */
  public static SwitchoverVerdict veto(String reason) {
    return new SwitchoverVerdict(Kind.VETO, reason);
  }

  /** A failed switchover waits for what the reason names, unless there is a veto. */
  public static SwitchoverVerdict waiting(String reason) {
    return new SwitchoverVerdict(Kind.WAIT, reason);
  }

  /** A failed switchover ends without a return, unless it waits. */
  public static SwitchoverVerdict refusal(String reason) {
    return new SwitchoverVerdict(Kind.REFUSAL, reason);
  }
}
