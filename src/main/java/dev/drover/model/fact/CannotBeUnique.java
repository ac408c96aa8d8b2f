package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A clone's instances cannot be globally unique, whatever its options say.
 *
 * @param resource the resource's id
 */
@InternalFact(from = Stage.ASSESS)
public record CannotBeUnique(@InstanceId String resource) {}
