package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An operation is to run at its interval.
 *
 * @param operation the operation
 */
@InternalFact(from = Stage.ACT)
public record RecurringOperation(Operation operation) {}
