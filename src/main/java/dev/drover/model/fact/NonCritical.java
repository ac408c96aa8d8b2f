package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * The scores of a group member do not move the running members before it. If the fact names the
 * connection to a guest node, its scores do not move the running machine or container of that node.
 *
 * @param member the group member or connection
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.PLACE)
public record NonCritical(String member) {}
