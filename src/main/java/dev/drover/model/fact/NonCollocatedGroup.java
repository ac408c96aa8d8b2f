package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A group's members need not share a node. This counts like a {@link GroupColocation} with score 0.
 *
 * @param group the group's id
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.PLACE)
public record NonCollocatedGroup(String group) {}
