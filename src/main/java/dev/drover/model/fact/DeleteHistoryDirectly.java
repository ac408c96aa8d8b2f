package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * The history of a resource on a node is deleted, even if the node is unreachable.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.EXECUTE)
public record DeleteHistoryDirectly(@InstanceId String resource, String node) {}
