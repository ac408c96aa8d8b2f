package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The state of a resource is unknown on a node that is still joining, and cannot be probed yet.
 *
 * @param resource the primitive, or the anonymous clone around it unless that clone is in a bundle
 * @param node the node's id
 */
@InputFact(from = Stage.ORDER)
public record AwaitsProbe(String resource, String node) {}
