package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A live migration can no longer be completed, so that its resource must be recovered.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
@InternalFact(from = Stage.ASSESS)
public record DanglingMigration(@InstanceId String resource, String node) {}
