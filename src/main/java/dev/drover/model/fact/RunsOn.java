package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * Names the node on which an active resource counts as running, and from which it would move. If
 * the resource is active on several nodes, the rules choose one of them.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
@ConcludedFact(from = Stage.FENCE, until = Stage.FENCE)
public record RunsOn(@InstanceId String resource, String node) {}
