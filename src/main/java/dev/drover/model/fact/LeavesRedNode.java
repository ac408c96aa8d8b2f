package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A service stops on a red node, even if it has no other place.
 *
 * @param service the service's name
 */
@InternalFact(from = Stage.VERIFY)
public record LeavesRedNode(String service) {}
