package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A resource's failures on a node no longer count, because their count is cleared.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
@InternalFact(from = Stage.SCORE)
public record FailCountBeingCleared(@InstanceId String resource, String node) {}
