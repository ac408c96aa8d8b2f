package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * The history of a resource is deleted by the node on which it was recorded. This has no effect
 * while the resource is unmanaged.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record DeleteHistoryOnNode(@InstanceId String resource, String node) {}
