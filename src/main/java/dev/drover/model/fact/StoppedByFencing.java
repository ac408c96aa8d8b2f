package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * Fencing a node stops a resource there.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param confirmed whether it counts as stopped only after the fencing has succeeded
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record StoppedByFencing(@InstanceId String resource, String node, boolean confirmed) {
  public static StoppedByFencing onceConfirmed(String resource, String node) {
    return new StoppedByFencing(resource, node, true);
  }

  public static StoppedByFencing withoutConfirmation(String resource, String node) {
    return new StoppedByFencing(resource, node, false);
  }
}
