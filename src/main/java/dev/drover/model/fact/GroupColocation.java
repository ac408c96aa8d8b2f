package dev.drover.model.fact;

import dev.drover.model.Score;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * States how strongly each member of a group prefers the node of the member before it. If rules
 * conclude several, the lowest score counts.
 *
 * @param group the group's id
 * @param score {@code INFINITY} if all members must share a node; 0 or less if each is placed by
 *     itself
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.PLACE)
public record GroupColocation(String group, Score score) {}
