package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * The cluster runs a stop of a resource on a node, even if the resource is not known to be active
 * there. The stop does not run if the resource is unmanaged or {@link Pinned}, or if the node is
 * {@link Unreachable}.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param afterMigration whether a live migration left it there or it is a {@link ForeignCopy}, so
 *     that the stop does not affect the resource on other nodes
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.EXECUTE)
public record UnconditionalStop(@InstanceId String resource, String node, boolean afterMigration) {
  /** The stop affects the resource on other nodes, too. */
  public static UnconditionalStop of(String resource, String node) {
    return new UnconditionalStop(resource, node, false);
  }

  /** Like the remains of a migration, a foreign copy stops without effect on other nodes. */
  public static UnconditionalStop ofForeignCopy(String resource, String node) {
    return new UnconditionalStop(resource, node, true);
  }

  public static UnconditionalStop ofMigrationRemains(String resource, String node) {
    return new UnconditionalStop(resource, node, true);
  }
}
