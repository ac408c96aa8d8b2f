package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A connection's fail count is cleared only after its node has been fenced.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record ClearFailCountAfterFencing(@InstanceId String resource, String node) {}
