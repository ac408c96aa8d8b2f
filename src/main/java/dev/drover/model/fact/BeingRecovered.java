package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An active primitive has failed, is lost with its node, or may have to give up its role for the
 * recovery of another one. Only a cluster with a {@link TimerUnit} has such facts.
 *
 * @param resource the primitive's id
 * @param node the id of the node on which it is active
 * @param role {@code STARTED} if the recovery stops it, or {@code PROMOTED} if it only demotes it
 * @param cause the id of the primitive that has failed or is lost
 */
@InternalFact(from = Stage.ACT)
public record BeingRecovered(
    @InstanceId String resource, String node, Role role, @InstanceId String cause) {}
