package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/** The cluster manages at least one resource. */
@InternalFact(from = Stage.FENCE)
public record AnyManagedResource() {}
