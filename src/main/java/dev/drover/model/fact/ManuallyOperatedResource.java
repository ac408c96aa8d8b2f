package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * People may start and stop a resource on any node while the cluster does not manage it.
 *
 * @param baseName the resource's name without instance number
 */
@FormerName("UnattendedResource")
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record ManuallyOperatedResource(String baseName) {}
