package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The live migration of a primitive would have to wait for its own end.
 *
 * @param resource the primitive's id
 */
@InputFact(from = Stage.ORDER)
public record MigrationInCycle(String resource) {}
