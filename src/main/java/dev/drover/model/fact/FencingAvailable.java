package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/** The cluster has a fencing device or a usable watchdog. */
@InternalFact(from = Stage.FENCE)
public record FencingAvailable() {}
