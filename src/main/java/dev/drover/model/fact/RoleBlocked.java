package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A primitive cannot be started, or cannot be promoted, in this transition.
 *
 * @param resource the primitive's id
 * @param role {@code STARTED} or {@code PROMOTED}
 * @param cause the direct reason for this fact, which reports show
 */
@InputFact(from = Stage.ORDER)
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record RoleBlocked(@InstanceId String resource, Role role, Cause cause) {}
