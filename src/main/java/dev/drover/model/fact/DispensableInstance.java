package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A pinned resource does not need the instance of a clone or bundle on a node to keep a role.
 *
 * @param dependent the id of the pinned primitive
 * @param whole the clone or bundle
 * @param role {@code STARTED} or {@code PROMOTED}
 * @param node the node's id
 */
@InternalFact(from = Stage.ORDER)
public record DispensableInstance(
    @InstanceId String dependent, String whole, Role role, String node) {}
