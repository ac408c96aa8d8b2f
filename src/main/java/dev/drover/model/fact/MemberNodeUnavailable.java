package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A member is offline or shutting down.
 *
 * @param node the node's id
 */
@ConcludedFact(from = Stage.FENCE, until = Stage.PLACE)
public record MemberNodeUnavailable(String node) {}
