package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive lacks something that it needs for a role.
 *
 * @param resource the primitive's id
 * @param role {@code STARTED} or {@code PROMOTED}
 * @param toKeepRole whether it also gives up the role for that reason
 * @param cause the direct reason for this fact, which reports show
 */
@InternalFact(from = Stage.ORDER)
public record Lacks(@InstanceId String resource, Role role, boolean toKeepRole, Cause cause) {
  /** The primitive does not take the role, but keeps it if it has it. */
  public static Lacks toTake(String resource, Role role, Cause cause) {
    return new Lacks(resource, role, false, cause);
  }

  /** The primitive neither takes nor keeps the role. */
  public static Lacks toKeep(String resource, Role role, Cause cause) {
    return new Lacks(resource, role, true, cause);
  }
}
