package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node is known only from the history of a removed connection.
 *
 * @param node the node's id
 */
@FormerName("Leftover")
@InputFact(from = Stage.ASSESS)
public record RemovedRemoteNode(String node) {}
