package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A managed primitive keeps its node because a policy has concluded {@link Stays} for it. It is
 * stopped if a resource that it must run with has to leave that node.
 *
 * @param resource the primitive's id
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record HeldByPolicy(@InstanceId String resource) {}
