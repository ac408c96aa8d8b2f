package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/** A resource requires unfencing, or a device provides it. */
@InternalFact(from = Stage.ASSESS)
public record UnfencingUsed() {}
