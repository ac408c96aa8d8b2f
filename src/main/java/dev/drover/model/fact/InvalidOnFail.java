package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An operation has an on-fail value that it must not have.
 *
 * @param operation the operation
 */
@InternalFact(from = Stage.ASSESS)
public record InvalidOnFail(Operation operation) {}
