package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An instance of a clone has failed or exited on a node, and none is ready there yet.
 *
 * @param instance the id of any instance of that primitive
 * @param node the node's id
 */
@InternalFact(from = Stage.SCORE)
public record LostInstance(String instance, String node) {}
