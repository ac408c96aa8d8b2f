package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * No action can run on a node in this transition.
 *
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record Unreachable(String node) {}
