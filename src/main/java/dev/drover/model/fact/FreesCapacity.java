package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * The capacity that a resource uses on its node is free only after the resource has stopped there.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record FreesCapacity(@InstanceId String resource, String node) {}
