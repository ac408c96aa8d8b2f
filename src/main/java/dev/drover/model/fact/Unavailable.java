package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Other resources cannot rely on a resource having the given role at the end of the transition, for
 * example because it is placed nowhere or is blocked after a failure.
 *
 * @param resource the primitive, group, clone or bundle, or a resource set of which any member is
 *     enough
 * @param role {@code STARTED} or {@code PROMOTED}
 */
@InputFact(from = Stage.ORDER)
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record Unavailable(String resource, Role role) {}
