package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A primitive's failure on a node is ignored, for example because of {@code on-fail: ignore}. While
 * this fact exists, fail counts ban the primitive from no node.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record FailureIgnored(@InstanceId String resource, String node) {}
