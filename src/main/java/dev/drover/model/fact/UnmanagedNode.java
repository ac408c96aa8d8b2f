package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A node or the whole cluster is in maintenance, so somebody may start or stop resources on the
 * node by hand.
 *
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record UnmanagedNode(String node) {}
