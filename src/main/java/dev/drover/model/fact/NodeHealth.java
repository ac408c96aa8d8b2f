package dev.drover.model.fact;

import dev.drover.model.Score;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The sum of a node's health scores.
 *
 * @param node the node's id
 * @param score the score; ±1 000 000 is ±INFINITY
 */
@InternalFact(from = Stage.ASSESS)
public record NodeHealth(String node, Score score) {}
