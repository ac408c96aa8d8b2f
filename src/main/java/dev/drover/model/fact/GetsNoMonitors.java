package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An effect of a hold: the cluster starts no recurring operation of a resource.
 *
 * @param resource the resource's id
 */
@InternalFact(from = Stage.ACT)
public record GetsNoMonitors(@InstanceId String resource) {}
