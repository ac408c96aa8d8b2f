package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive's recurring operations run on the node where it is placed.
 *
 * @param resource the resource's id
 * @param baseName the resource's name without instance number
 * @param node the node's id
 * @param role its role there
 */
@InternalFact(from = Stage.ACT)
public record RecurringOperationsOn(
    @InstanceId String resource, String baseName, String node, Role role) {}
