package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A resource is migrated live to another node.
 *
 * @param resource the resource's id
 * @param source the id of the node that it leaves
 * @param target the id of the node that it moves to
 * @param alreadyBegun whether {@code migrate_to} has succeeded before this transition
 */
@InternalFact(from = Stage.ACT)
public record Migrate(
    @InstanceId String resource, String source, String target, boolean alreadyBegun) {
  public static Migrate of(String resource, String source, String target) {
    return new Migrate(resource, source, target, false);
  }

  /** Only {@code migrate_from} is left to do. */
  public static Migrate resumed(String resource, String source, String target) {
    return new Migrate(resource, source, target, true);
  }
}
