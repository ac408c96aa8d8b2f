package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * The cluster does not start, stop or move a resource, for example after a failure with {@code
 * on-fail: block}, or after the loss of a ticket with {@code loss-policy: freeze}.
 *
 * @param resource the resource's id
 * @param reason the reason as explanations show it
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record Blocked(@InstanceId String resource, String reason) {}
