package dev.drover.model.fact;

import dev.drover.model.Score;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * States how strongly a resource prefers the node where it is active, if it may run there at all.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param score the score; ±1 000 000 is ±INFINITY
 */
@ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)
public record StickinessOnNode(@InstanceId String resource, String node, Score score) {}
