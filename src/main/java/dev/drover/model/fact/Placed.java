package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * States which node and role the placement has chosen for a primitive. A dependency or a wait can
 * still keep the primitive from starting there.
 *
 * @param resource the resource's id
 * @param node the node's id; empty if it runs nowhere
 * @param role the role; {@link Role#STOPPED} only if it runs nowhere
 * @param baseName the resource's name without instance number
 */
@InputFact(from = Stage.ACT)
public record Placed(@InstanceId String resource, String node, Role role, String baseName) {
  /** Whether the primitive is placed on a node. */
  public boolean hasNode() {
    return !node.isEmpty();
  }
}
