package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A resource must stop on a node because its agent was replaced.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
@InternalFact(from = Stage.ACT)
public record StopForAgentChange(@InstanceId String resource, String node) {}
