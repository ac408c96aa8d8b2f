package dev.drover.model.fact;

import dev.drover.model.Score;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The score of one health attribute of a node.
 *
 * @param node the node's id
 * @param name the node attribute, or {@code node-health-base}
 * @param score the score; ±1 000 000 is ±INFINITY
 */
@InternalFact(from = Stage.ASSESS)
public record HealthAttributeScore(String node, String name, Score score) {}
