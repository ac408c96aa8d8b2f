package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A primitive counts as failed on a node.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param mustStop whether recovery needs a stop and not only a demotion
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record Failed(@InstanceId String resource, String node, boolean mustStop) {
  /** Recovery needs a stop. */
  public static Failed needingStop(String resource, String node) {
    return new Failed(resource, node, true);
  }

  /** The resource is only demoted or blocked. */
  public static Failed withoutStop(String resource, String node) {
    return new Failed(resource, node, false);
  }
}
