package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import org.jspecify.annotations.Nullable;

/**
 * Operators are warned of a problem with a node.
 *
 * @param node the node's id
 * @param text the problem and its consequence; the same text for every node with the same problem
 * @param command the command that fixes it, in which {@code NODE} stands for the node's name; empty
 *     if there is none
 * @param id its id in {@code status}; null for {@code node-warning}
 * @param remedy the built-in remedy that the command belongs to; may be null
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record NodeWarning(
    String node, String text, String command, @Nullable ProblemId id, @Nullable RemedyKind remedy) {
  /** Creates a warning with a built-in id and remedy. */
  public static NodeWarning of(String node, String text, ProblemId id, RemedyKind remedy) {
    return new NodeWarning(node, text, remedy.commandForNode(), id, remedy);
  }

  /** Creates a warning with a command of its own. */
  public NodeWarning(String node, String text, String command) {
    this(node, text, command, null, null);
  }

  /** Creates a warning without a command. */
  public NodeWarning(String node, String text) {
    this(node, text, "");
  }
}
