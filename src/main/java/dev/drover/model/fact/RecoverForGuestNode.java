package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource is restarted to recover the guest node that it hosts.
 *
 * @param resource the resource's id
 * @param guest the id of the guest node
 */
@ConcludedFact(from = Stage.FENCE, until = Stage.FENCE)
public record RecoverForGuestNode(@InstanceId String resource, String guest) {}
