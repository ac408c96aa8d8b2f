package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The connection to a remote or guest node is to be up.
 *
 * @param node the node's id
 */
@InternalFact(from = Stage.ACT)
public record ConnectionPlaced(String node) {}
