package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A node can delete resource histories without delay.
 *
 * @param node the node's id
 */
@InternalFact(from = Stage.ACT)
public record AcceptsHistoryDeletion(String node) {}
