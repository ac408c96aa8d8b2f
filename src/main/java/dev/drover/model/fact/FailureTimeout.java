package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * States after how many seconds a primitive's failures on a node expire.
 *
 * @param resource the resource's base name
 * @param node the node's id
 * @param seconds the timeout in seconds
 */
@InternalFact(from = Stage.ASSESS)
public record FailureTimeout(String resource, String node, long seconds) {}
