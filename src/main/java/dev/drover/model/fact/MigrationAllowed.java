package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A resource's options allow live migration.
 *
 * @param resource the resource's id
 */
@InternalFact(from = Stage.ACT)
public record MigrationAllowed(@InstanceId String resource) {}
