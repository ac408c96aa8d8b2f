package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource must be promoted again without a stop.
 *
 * @param resource the resource's id
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record PromoteAgain(@InstanceId String resource) {}
