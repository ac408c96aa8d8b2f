package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * States which role a resource has after a recorded result, and which earlier failures then count
 * as recovered.
 *
 * @param result the recorded result
 * @param role the role
 * @param minimum whether a higher role that is already known is kept
 * @param clears which earlier failures it ends
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.ASSESS)
public record RoleAfterResult(RecordedResult result, Role role, boolean minimum, Clears clears) {
  /**
   * Says which earlier failures a result ends. It never ends a failure with a lasting {@link
   * OnFail}.
   */
  public enum Clears {
    /** No earlier failure counts as recovered. */
    NOTHING,
    /** Only failures with the response {@code OnFail.DEMOTE} count as recovered. */
    DEMOTION,
    /**
     * Earlier failures count as recovered, unless their response is {@code BAN}, {@code FENCE},
     * {@code STANDBY} or {@code STOP}. With a {@code reconnect_interval}, {@code RESET_REMOTE} ends
     * only if the result shows the connection active.
     */
    ALL
  }

  /** The role replaces the one that is known. */
  public static RoleAfterResult exactly(RecordedResult result, Role role, Clears clears) {
    return new RoleAfterResult(result, role, false, clears);
  }

  /** A higher role that is already known is kept. */
  public static RoleAfterResult noLowerThan(RecordedResult result, Role role, Clears clears) {
    return new RoleAfterResult(result, role, true, clears);
  }

  /** Returns the role after this result, given the role that was known before it. */
  public Role applyTo(Role known) {
    return minimum && known.compareTo(role) > 0 ? known : role;
  }
}
