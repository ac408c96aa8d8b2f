package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * Names the node on which an active resource counts as running.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
@ConcludedFact(from = Stage.FENCE, until = Stage.FENCE)
public record RunsOn(String resource, String node) {}
