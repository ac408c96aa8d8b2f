package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A reported failure explains why a resource is stopped or blocked.
 *
 * @param resource the resource's name
 */
@InternalFact(from = Stage.DIAGNOSE)
public record DiagnosedFailure(String resource) {}
