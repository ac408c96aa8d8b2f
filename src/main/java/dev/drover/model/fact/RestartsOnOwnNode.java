package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource with {@code multiple-active: stop_unexpected} must also restart on the node on which
 * it is placed.
 *
 * @param resource the primitive's id
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record RestartsOnOwnNode(@InstanceId String resource) {}
