package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/** The cluster neither manages resources nor fences nodes, because Pacemaker may do so. */
@InternalFact(from = Stage.ASSESS)
public record LeftToPacemaker() {}
