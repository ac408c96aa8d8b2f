package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A node on which a resource has failed is being fenced, which a cleanup would cancel.
 *
 * @param resource the resource's name
 */
@InternalFact(from = Stage.DIAGNOSE)
public record DiagnosedRecovery(String resource) {}
