package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * An order constraint whose first resource is a clone or bundle does not depend on all its
 * instances. It needs either the instance on the same node, as with {@code interleave}, or any
 * instances, as with {@code clone-min}.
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
