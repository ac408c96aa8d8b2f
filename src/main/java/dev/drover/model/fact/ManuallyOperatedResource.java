package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * The cluster does not manage a resource, so somebody may start or stop it by hand on any node.
 *
 * @param baseName the resource's name without instance number
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record ManuallyOperatedResource(String baseName) {}
