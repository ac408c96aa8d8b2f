package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive is active on a node where it can be neither stopped nor fenced.
 *
 * @param resource the primitive's id
 * @param node the node's id
 */
@InternalFact(from = Stage.ORDER)
public record OutOfReach(@InstanceId String resource, String node) {}
