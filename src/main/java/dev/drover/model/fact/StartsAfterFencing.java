package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource starts, or is promoted, only after a node has been fenced.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param mustSucceed makes no difference to the order: starts, promotions and live migrations wait
 *     for the fencing in either case
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record StartsAfterFencing(@InstanceId String resource, String node, boolean mustSucceed) {
  /** The fencing must succeed. */
  public static StartsAfterFencing mandatory(String resource, String node) {
    return new StartsAfterFencing(resource, node, true);
  }

  public static StartsAfterFencing optional(String resource, String node) {
    return new StartsAfterFencing(resource, node, false);
  }
}
