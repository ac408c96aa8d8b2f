package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A node counts as present in the cluster. It may nevertheless be unable to run resources, for
 * example while it is still joining.
 *
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record Online(String node) {}
