package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * Links a primitive to a group, clone or bundle around it. Each primitive also has such a fact with
 * itself as the whole. The IP addresses of a bundle do not count as parts of the bundle.
 *
 * @param resource the primitive's id
 * @param whole the primitive itself, or a resource around it at any level
 * @param replicated whether the whole is a clone or bundle
 * @param host the id of the node on which the primitive is placed, or in a bundle that of its
 *     container's node; empty if it is placed nowhere
 */
@InputFact(from = Stage.ORDER)
public record Part(
    @InstanceId String resource, @InstanceId String whole, boolean replicated, String host) {}
