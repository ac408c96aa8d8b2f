package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An agent has called its configuration invalid, but the cause lies on the node where it ran.
 *
 * @param result the failure
 */
@InternalFact(from = Stage.SCORE)
public record LocalConfigurationError(RecordedResult result) {}
