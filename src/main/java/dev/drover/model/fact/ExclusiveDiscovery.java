package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A resource is probed only on nodes that an exclusive location constraint names.
 *
 * @param resource the resource's id
 */
@FormerName("ExclusiveProbes")
@InputFact(from = Stage.ASSESS)
public record ExclusiveDiscovery(String resource) {}
