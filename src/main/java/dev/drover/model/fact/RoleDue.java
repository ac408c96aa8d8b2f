package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A primitive is to be started, or promoted, on the node on which it is placed.
 *
 * @param resource the primitive's id
 * @param role {@code STARTED} or {@code PROMOTED}
 */
@InputFact(from = Stage.ORDER)
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record RoleDue(@InstanceId String resource, Role role) {}
