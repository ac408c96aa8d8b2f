package dev.drover.rules.migration.fact;

import dev.drover.model.fact.StartsAfterCapacityFreed;

/**
 * Has no effect, and remains for rules of earlier releases. {@link StartsAfterCapacityFreed}
 * suffices.
 *
 * @param node the node's id
 */
public record MarksFreedCapacity(String node) {}
