package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The failures of a resource on a node do not expire, because one of them blocks the resource,
 * requires fencing, or is the only sign that the resource may be active.
 *
 * @param resource the resource's base name
 * @param node the node's id
 */
@InternalFact(from = Stage.ASSESS)
public record BlockingFailure(String resource, String node) {}
