package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A resource can be migrated live in this transition.
 *
 * @param resource the resource's id
 */
@InternalFact(from = Stage.ACT)
public record MigrationPossible(@InstanceId String resource) {}
