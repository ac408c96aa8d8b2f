package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * An order after a clone or bundle concerns only some of its instances.
 *
 * @param order the order
 * @param sameNode whether each instance depends on the one on its own node; otherwise any instances
 *     are enough
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record InstanceScope(OrderPair order, boolean sameNode) {
  public static InstanceScope onSameNode(OrderPair order) {
    return new InstanceScope(order, true);
  }

  public static InstanceScope anyInstances(OrderPair order) {
    return new InstanceScope(order, false);
  }
}
