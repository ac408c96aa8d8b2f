package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An effect of a hold: a primitive may not be stopped (role {@code STARTED}) or demoted (role
 * {@code PROMOTED}).
 *
 * @param resource the primitive's id
 * @param role {@code STARTED} or {@code PROMOTED}
 */
@InternalFact(from = Stage.ORDER)
public record MayNotStop(@InstanceId String resource, Role role) {}
