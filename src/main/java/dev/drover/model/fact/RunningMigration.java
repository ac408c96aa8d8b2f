package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * The {@code migrate_to} of a live migration has begun, and has no result yet.
 *
 * @param resource the resource's id
 * @param source the id of the node that it leaves
 * @param target the id of the node that it moves to
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.EXECUTE)
public record RunningMigration(@InstanceId String resource, String source, String target) {}
