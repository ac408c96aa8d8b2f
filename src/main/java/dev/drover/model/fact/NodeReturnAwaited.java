package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * The cluster waits for the return of a node that left with running resources.
 *
 * @param node the node's id
 * @param fenceable whether the node can be fenced instead
 */
@ConcludedFact(from = Stage.FENCE, until = Stage.FENCE)
public record NodeReturnAwaited(String node, boolean fenceable) {
  public static NodeReturnAwaited orFencing(String node) {
    return new NodeReturnAwaited(node, true);
  }

  public static NodeReturnAwaited withoutFencing(String node) {
    return new NodeReturnAwaited(node, false);
  }
}
