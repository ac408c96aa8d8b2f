package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A service is probed on a member that runs no service.
 *
 * @param node the node's id
 * @param resource the service's id
 */
@InternalFact(from = Stage.VERIFY)
public record ProbedVoter(String node, String resource) {}
