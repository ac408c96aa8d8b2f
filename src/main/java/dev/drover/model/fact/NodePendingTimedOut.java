package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A node has been pending for longer than node-pending-timeout.
 *
 * @param node the node's id
 */
@InternalFact(from = Stage.ASSESS)
public record NodePendingTimedOut(String node) {}
