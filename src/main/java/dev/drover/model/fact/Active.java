package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive is active on a node.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param role the role
 * @param foundOrder the position among several nodes on which it was found, from 0
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record Active(String resource, String node, Role role, @FormerName("order") int foundOrder) {
  /** The history of another node shows it. It counts as found just before that history. */
  public static Active byMigration(String resource, String node, Role role, int historyPosition) {
    return new Active(resource, node, role, historyPosition - 1);
  }
}
