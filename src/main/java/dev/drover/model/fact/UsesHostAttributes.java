package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource on a guest node uses the node attributes of the node that hosts the guest.
 *
 * @param resource the resource's id
 */
@ConcludedFact(from = Stage.SCORE, until = Stage.EXECUTE)
public record UsesHostAttributes(@InstanceId String resource) {}
