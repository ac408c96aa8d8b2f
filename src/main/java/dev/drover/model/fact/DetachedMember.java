package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A member of a group is not placed with the member before it, does not need that member, and does
 * not restart with it. It still starts and stops in the order of the group. Use {@link PlacedWith}
 * and {@link DependsOn} to tie it to another resource instead.
 *
 * @param member the member's id
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record DetachedMember(String member) {}
