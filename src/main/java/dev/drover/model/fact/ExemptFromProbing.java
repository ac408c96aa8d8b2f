package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource is probed on no node.
 *
 * @param resource the resource's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record ExemptFromProbing(@InstanceId String resource) {}
