package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A resource is probed again on a node where its state was known before.
 *
 * @param resource the name under which the node knows the resource
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record ProbeAgain(String resource, String node) {}
