package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An instance keeps the role that a pinned resource needs of its clone or bundle.
 *
 * @param dependent the id of the pinned primitive
 * @param whole the clone or bundle
 * @param role {@code STARTED} or {@code PROMOTED}
 * @param node the id of the instance's node
 */
@InternalFact(from = Stage.ORDER)
public record ServingInstance(@InstanceId String dependent, String whole, Role role, String node) {}
