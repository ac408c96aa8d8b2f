package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A failure blocks a resource on a node or requires fencing, and so never expires.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
@InternalFact(from = Stage.ASSESS)
public record BlockingFailure(String resource, String node) {}
