package dev.drover.model.fact;

import dev.drover.model.Score;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * Adds to a resource's score for a node on which it may run anyway. If it gets that node, it is not
 * moved to make room for another resource. For a clone, the score only ranks the instances that may
 * be promoted.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param score the score, which must be positive
 * @param reason the reason as reports and explanations show it
 */
@InputFact(from = Stage.ACT)
@ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)
public record PrefersNode(@InstanceId String resource, String node, Score score, String reason)
    implements HasReason {}
