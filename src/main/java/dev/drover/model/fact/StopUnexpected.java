package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource with {@code multiple-active: stop_unexpected} is active on several nodes. The copy on
 * the node where it is placed keeps running, unless it has another reason to restart; the other
 * copies stop.
 *
 * @param resource the resource's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record StopUnexpected(@InstanceId String resource) {}
