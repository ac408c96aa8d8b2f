package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A member has never reported its state.
 *
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record NeverReported(String node) {}
