package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The sum of the lasting location scores of a service for a node that may run it.
 *
 * @param service the service's name
 * @param node the node's id
 * @param score the sum
 */
@InternalFact(from = Stage.VERIFY)
public record LocationTotal(String service, String node, int score) {}
