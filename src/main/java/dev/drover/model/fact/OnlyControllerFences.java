package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * Each way to fence a node needs its management controller.
 *
 * @param node the node's id
 */
@InternalFact(from = Stage.VERIFY)
public record OnlyControllerFences(String node) {}
