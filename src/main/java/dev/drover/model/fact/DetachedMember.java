package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A member of a group does not follow, need or restart with the member before it. It keeps its
 * place in the order. Say by {@link PlacedWith} and {@link DependsOn} what it follows and needs
 * instead.
 *
 * @param member the member's id
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record DetachedMember(String member) {}
