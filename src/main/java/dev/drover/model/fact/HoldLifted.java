package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A primitive is placed as if no rule had concluded that it {@link Stays}.
 *
 * @param resource the primitive's id
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record HoldLifted(@InstanceId String resource) {}
