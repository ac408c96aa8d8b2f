package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/** The configuration has the defaults of a cluster file, and not those of a CIB. */
@InputFact(from = Stage.VERIFY)
public record HasFileDefaults() {}
