package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A node is joining the cluster and is not ready.
 *
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.EXECUTE)
public record NodePending(String node) {}
