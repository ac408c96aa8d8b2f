package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A {@link Signer} is to start or be promoted on a node, and waits for a block.
 *
 * @param resource the signer's base name
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record AwaitsHandover(String resource, String node) {}
