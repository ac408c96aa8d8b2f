package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource has a location constraint with {@code resource-discovery: exclusive}, so it is probed
 * and may run only on the nodes that such constraints name.
 *
 * @param resource the resource's id
 */
@InputFact(from = Stage.ASSESS)
public record ExclusiveDiscovery(@InstanceId String resource) {}
