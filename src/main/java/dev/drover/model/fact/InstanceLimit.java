package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * Limits the number of instances of a clone. The lowest limit counts.
 *
 * @param resource the clone's id
 * @param maximum the limit, 0 or more
 */
@InternalFact(from = Stage.ASSESS)
public record InstanceLimit(String resource, int maximum) {}
