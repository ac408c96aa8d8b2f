package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A resource that must run with a group can run only where this member of the group is placed. If
 * the group has no such fact, its {@link LeadingMember} is enough.
 *
 * @param collective the group's id
 * @param member the member's id
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record RequiredMember(String collective, String member) {}
