package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A multiply active resource stops only on nodes where it is not placed.
 *
 * @param resource the resource's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record StopUnexpected(String resource) {}
