package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An instance of a promotable clone has finished its start, and needs no stop to recover.
 *
 * @param resource the id of the instance's primitive
 * @param node the node's id
 * @param holdsRole whether it is promoted, and has not failed
 */
@InternalFact(from = Stage.SCORE)
public record RunningInstance(@InstanceId String resource, String node, boolean holdsRole) {}
