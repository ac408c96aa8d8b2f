package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource is not started, stopped or moved, because fencing is enabled but the cluster has
 * neither a fencing device nor a usable watchdog.
 *
 * @param resource the resource's id
 */
@ConcludedFact(from = Stage.FENCE, until = Stage.FENCE)
public record HeldWithoutFencing(@InstanceId String resource) {}
