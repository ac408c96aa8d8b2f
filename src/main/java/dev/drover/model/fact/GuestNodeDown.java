package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A guest node counts as down until the resource that hosts it has recovered.
 *
 * @param node the node's id
 */
@InternalFact(from = Stage.FENCE)
public record GuestNodeDown(String node) {}
