package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * The transition neither starts, stops, promotes nor demotes a primitive.
 *
 * @param resource the primitive's id
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record LeftAsIs(@InstanceId String resource) {}
