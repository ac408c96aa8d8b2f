package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A primitive runs on a node, or must be assumed to run there, for example after a failed stop. An
 * extra copy that the rules stop as a {@link ForeignCopy} has no such fact.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param role its role on that node
 * @param foundOrder a number that sorts the nodes on which the primitive is active; the node whose
 *     history was read first has the lowest
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record Active(@InstanceId String resource, String node, Role role, int foundOrder) {
  /**
   * Creates the fact for the target of a live migration that only the source's history shows. Pass
   * the position of that history.
   */
  public static Active byMigration(String resource, String node, Role role, int historyPosition) {
    return new Active(resource, node, role, historyPosition - 1);
  }
}
