package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A resource whose state on a node is unknown is probed there, even if probes are turned off.
 *
 * @param resource the primitive's base name
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record MustBeProbed(String resource, String node) {}
