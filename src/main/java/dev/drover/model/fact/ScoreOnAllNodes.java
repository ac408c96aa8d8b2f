package dev.drover.model.fact;

import dev.drover.model.Score;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * Adds to a resource's score for every node.
 *
 * @param resource the resource's id
 * @param score the score; ±1 000 000 is ±INFINITY
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)
public record ScoreOnAllNodes(@InstanceId String resource, Score score, String reason)
    implements HasReason {}
