package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * People may start and stop resources on a node while the cluster does not manage it.
 *
 * @param node the node's id
 */
@FormerName("UnattendedNode")
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record UnmanagedNode(String node) {}
