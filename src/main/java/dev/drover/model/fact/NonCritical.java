package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * The scores of a group member do not move the active members before it. Those of a connection do
 * not move its active container.
 *
 * @param member the group member or connection
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.PLACE)
public record NonCritical(String member) {}
