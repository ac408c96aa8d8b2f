package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * States which position a member has in its group.
 *
 * @param group the group's id
 * @param member the member's id
 * @param previous the member before it; empty for the first
 * @param position the position in the group, from 0
 * @param promotable whether it is part of a promotable clone
 */
@InputFact(from = Stage.ASSESS)
public record GroupMember(
    @InstanceId String group,
    @InstanceId String member,
    @InstanceId String previous,
    int position,
    boolean promotable) {}
