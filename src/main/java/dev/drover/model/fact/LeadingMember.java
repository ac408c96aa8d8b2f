package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A member takes the scores and colocations of its group or bundle, and the other members follow
 * it. Without this fact, every member takes them.
 *
 * @param collective the id of the group or bundle
 * @param member the member's id
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record LeadingMember(String collective, String member) {}
