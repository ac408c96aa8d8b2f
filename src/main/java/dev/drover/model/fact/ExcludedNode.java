package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The configuration keeps a {@link Service} from a node for good.
 *
 * @param resource the service's name
 * @param node the node's id
 * @param role {@code PROMOTED} if it only cannot be promoted there, otherwise {@code STARTED}
 * @param cause the id of a constraint, or the name of an option
 * @param origin the service that the cause applies to; another one if this one is colocated with it
 */
@InternalFact(from = Stage.VERIFY)
public record ExcludedNode(String resource, String node, Role role, String cause, String origin) {}
