package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive that a policy holds has stopped, and may start again on a node on which it ran.
 *
 * @param resource the primitive's id
 * @param node the node's id
 */
@InternalFact(from = Stage.PLACE)
public record MayRestartOn(@InstanceId String resource, String node) {}
