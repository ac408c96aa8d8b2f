package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A node's configured score, which counts for every resource.
 *
 * @param node the node's id
 * @param score the score; ±1 000 000 is ±INFINITY
 */
@FormerName("NodeScore")
@ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)
public record NodeScoreForAllResources(String node, int score) {}
