package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;
import org.jspecify.annotations.Nullable;

/**
 * A resource must not have a role on a node, because a resource that it must be apart from stays
 * there. The same applies to all nodes with the same value of {@code nodeAttribute}.
 *
 * @param resource the resource's id
 * @param role the role in which it must not run there; null for any
 * @param node the id of the node that the other resource occupies
 * @param nodeAttribute the attribute whose value both nodes must not share; {@code #uname} for the
 *     node itself
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record SeparatedFromNode(
    @InstanceId String resource, @Nullable Role role, String node, String nodeAttribute) {}
