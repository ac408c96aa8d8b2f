package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * The orders of the transition form a cycle through the live migration of a primitive, so the
 * primitive is stopped and started instead.
 *
 * @param resource the primitive's id
 */
@InputFact(from = Stage.ORDER)
public record MigrationInCycle(@InstanceId String resource) {}
