package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * The scores and colocations of a group or bundle apply to this member, which the other members
 * follow. If a group or bundle has no such fact, they apply to each of its members.
 *
 * @param collective the id of the group or bundle
 * @param member the member's id
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record LeadingMember(String collective, String member) {}
