package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A primitive is placed on a node, but waits for a {@link StartNotBefore} or for its handover.
 *
 * @param resource the primitive's id
 * @param node the node's id
 * @param role {@code STARTED} or {@code PROMOTED}
 * @param reason the reason as reports and explanations show it
 */
@InputFact(from = Stage.ORDER)
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record WaitsForRole(@InstanceId String resource, String node, Role role, String reason) {}
