package dev.drover.model.fact;

import dev.drover.model.Score;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * Adds to the score that a clone, or one of its instances, has for being promoted on a node.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param score the score; ±1 000 000 is ±INFINITY
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)
public record PromotionScoreOnNode(
    @InstanceId String resource, String node, Score score, String reason) implements HasReason {}
