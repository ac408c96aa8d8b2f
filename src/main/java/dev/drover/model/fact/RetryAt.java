package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * States when the failures of a primitive that {@link AwaitsRetry} are cleared on a node.
 *
 * @param resource the primitive's base name
 * @param node the node's id
 * @param time seconds since 1970
 */
@InternalFact(from = Stage.ACT)
public record RetryAt(String resource, String node, long time) {}
