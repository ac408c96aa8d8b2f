package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A resource is probed on no node.
 *
 * @param resource the resource's id
 */
@FormerName("NotProbed")
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record ExemptFromProbing(String resource) {}
