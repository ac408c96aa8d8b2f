package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * States how many instances of a clone may share a node.
 *
 * @param resource the clone's id
 * @param nodeMax the limit for one node, 1 or more
 * @param unique whether the instances differ from each other
 */
@InternalFact(from = Stage.ASSESS)
public record InstancesPerNode(String resource, int nodeMax, boolean unique) {
  public static InstancesPerNode ofUniqueClone(String resource, int nodeMax) {
    return new InstancesPerNode(resource, nodeMax, true);
  }

  /** Its instances never share a node. */
  public static InstancesPerNode ofAnonymousClone(String resource) {
    return new InstancesPerNode(resource, 1, false);
  }
}
