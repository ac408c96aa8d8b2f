package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive lacks its ticket, or must stop before one that does.
 *
 * @param resource the primitive's id
 */
@InternalFact(from = Stage.ORDER)
public record StopsForTicket(@InstanceId String resource) {}
