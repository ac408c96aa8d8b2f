package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A live migration has left its source and is not complete.
 *
 * @param resource the resource's id
 * @param source the id of the node that it leaves
 * @param target the id of the node that it moves to
 */
@InternalFact(from = Stage.ASSESS)
public record UnfinishedMigration(@InstanceId String resource, String source, String target) {}
