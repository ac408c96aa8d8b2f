package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * Has no effect, and remains for rules of earlier releases. {@link StartsAfterCapacityFreed}
 * suffices.
 *
 * @param node the node's id
 */
@InternalFact(from = Stage.ORDER)
public record MarksFreedCapacity(String node) {}
