package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * Adds to every resource's score for one node. A built-in rule concludes it from the node's
 * configured score. Of several such facts for a node, only one counts: {@code -INFINITY}, or else
 * the highest score.
 *
 * @param node the node's id
 * @param score the score; ±1 000 000 is ±INFINITY
 */
@ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)
public record NodeScoreForAllResources(String node, int score) {}
