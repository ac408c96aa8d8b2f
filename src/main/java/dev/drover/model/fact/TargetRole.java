package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * The highest role that an operator wants a resource to have.
 *
 * @param resource the resource's id
 * @param role the role
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record TargetRole(@InstanceId String resource, Role role) {}
