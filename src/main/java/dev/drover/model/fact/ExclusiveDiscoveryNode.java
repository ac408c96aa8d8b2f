package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A location constraint with {@code resource-discovery: exclusive} allows a resource to be probed
 * on a node.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record ExclusiveDiscoveryNode(@InstanceId String resource, String node) {}
