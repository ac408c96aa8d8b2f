package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A health check has failed on a node, and its resource has become healthy on no node since.
 *
 * @param resource the name that the primitive's fail counts go by
 * @param node the node's id
 */
@InternalFact(from = Stage.SCORE)
public record UnresolvedCheckFailure(String resource, String node) {}
