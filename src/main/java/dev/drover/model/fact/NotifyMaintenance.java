package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A remote or guest node is notified that its maintenance begins or ends.
 *
 * @param node the node's id
 * @param begins true if maintenance begins, false if it ends
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record NotifyMaintenance(String node, boolean begins) {
  public static NotifyMaintenance ofBegin(String node) {
    return new NotifyMaintenance(node, true);
  }

  public static NotifyMaintenance ofEnd(String node) {
    return new NotifyMaintenance(node, false);
  }
}
