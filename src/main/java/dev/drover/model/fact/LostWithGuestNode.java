package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource was lost together with the guest node it ran on.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
@ConcludedFact(from = Stage.FENCE, until = Stage.FENCE)
public record LostWithGuestNode(@InstanceId String resource, String node) {}
