package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A node is shut down in this transition.
 *
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record ShutDownNode(String node) {}
