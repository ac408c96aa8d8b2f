package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A held instance keeps its node, but is promoted or demoted as if it were not held.
 *
 * @param resource the primitive's id
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record RoleReleased(@InstanceId String resource) {}
