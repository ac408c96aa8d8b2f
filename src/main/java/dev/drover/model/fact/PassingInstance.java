package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * All health checks of an instance of a promotable clone have passed since it started.
 *
 * @param resource the id of the instance's primitive
 * @param node the node's id
 * @param stillPasses whether none has failed since
 */
@InternalFact(from = Stage.SCORE)
public record PassingInstance(@InstanceId String resource, String node, boolean stillPasses) {}
