package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * An exclusive location constraint names a node for a resource's probes.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
@FormerName("ProbedOnlyOn")
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record ExclusiveDiscoveryNode(String resource, String node) {}
