package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A configured colocation lets a resource have a role only if its primary can take its own.
 *
 * @param dependent the resource that follows
 * @param dependentRole {@code STARTED} or {@code PROMOTED}
 * @param primary the resource that is followed
 * @param primaryRole {@code STARTED} or {@code PROMOTED}
 * @param nodeAttribute the attribute whose value both nodes must share
 */
@InputFact(from = Stage.ORDER)
public record NeedsPrimary(
    String dependent, Role dependentRole, String primary, Role primaryRole, String nodeAttribute) {}
