package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An effect of a hold: the cluster does not stop, reload or migrate a resource, and unfences no
 * node for it.
 *
 * @param resource the resource's id
 */
@InternalFact(from = Stage.ACT)
public record NotOperated(@InstanceId String resource) {}
