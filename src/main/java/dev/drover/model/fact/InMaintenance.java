package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * The cluster does not touch the resources on a node.
 *
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record InMaintenance(String node) {}
