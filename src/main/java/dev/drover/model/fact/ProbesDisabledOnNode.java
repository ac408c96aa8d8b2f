package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * An operator disabled probes on a node.
 *
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record ProbesDisabledOnNode(String node) {}
