package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * Pacemaker runs on a node, or could run there. Meanwhile Drover manages no resource, and the
 * migration from Pacemaker cannot finish.
 *
 * @param node the node's id
 * @param text the problem; the same text for every node with the same problem
 * @param command the command that fixes it, in which {@code NODE} stands for the node's name
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record PacemakerConflict(String node, String text, String command) {}
