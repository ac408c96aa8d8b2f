package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A resource has an incident or a failure that counts on some node. Most resources have none.
 *
 * @param resource the resource's id
 */
@InternalFact(from = Stage.SCORE)
public record HasIncident(@InstanceId String resource) {}
