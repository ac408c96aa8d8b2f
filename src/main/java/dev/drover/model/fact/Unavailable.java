package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A resource does not have a role at the end of the transition.
 *
 * @param resource the primitive, group, clone or bundle, or a resource set of which any member is
 *     enough
 * @param role {@code STARTED} or {@code PROMOTED}
 */
@InputFact(from = Stage.ORDER)
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record Unavailable(String resource, Role role) {}
