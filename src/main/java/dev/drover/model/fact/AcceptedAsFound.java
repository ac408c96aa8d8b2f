package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An effect of a hold: the cluster accepts the state in which it finds a resource, including
 * further copies.
 *
 * @param resource the resource's id
 * @param baseName the resource's name without instance number
 */
@InternalFact(from = Stage.ASSESS)
public record AcceptedAsFound(@InstanceId String resource, String baseName) {}
