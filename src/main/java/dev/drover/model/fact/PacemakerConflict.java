package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.problem.RemedyKind;
import org.jspecify.annotations.Nullable;

/**
 * Pacemaker runs on a node, or could run there. Meanwhile Drover manages no resource, and the
 * migration from Pacemaker cannot finish.
 *
 * @param node the node's id
 * @param text the problem; the same text for every node with the same problem
 * @param command the command that fixes it, in which {@code NODE} stands for the node's name
 * @param remedy the built-in remedy that the command belongs to; may be null
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record PacemakerConflict(
    String node, String text, String command, @Nullable RemedyKind remedy) {
  /** Creates a conflict with a built-in remedy. */
  public static PacemakerConflict of(String node, String text, RemedyKind remedy) {
    return new PacemakerConflict(node, text, remedy.commandForNode(), remedy);
  }

  /** Creates a conflict with a command of its own. */
  public PacemakerConflict(String node, String text, String command) {
    this(node, text, command, null);
  }
}
