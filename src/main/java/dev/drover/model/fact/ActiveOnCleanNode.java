package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An active resource that requires no fencing runs on an online, clean node.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param foundOrder as in {@link Active}
 */
@InternalFact(from = Stage.FENCE)
public record ActiveOnCleanNode(@InstanceId String resource, String node, int foundOrder) {}
