package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * Operators are warned of a problem with a node.
 *
 * @param node the node's id
 * @param text the problem and its consequence; the same text for every node with the same problem
 * @param command the command that fixes it, in which {@code NODE} stands for the node's name; empty
 *     if there is none
 */
@FormerName("Warning")
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record NodeWarning(String node, String text, String command) {
  /** Creates a warning without a command. */
  public NodeWarning(String node, String text) {
    this(node, text, "");
  }
}
