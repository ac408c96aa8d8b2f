package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource starts on a node, or migrates to it, only after capacity there is free.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record StartsAfterCapacityFreed(@InstanceId String resource, String node) {}
