package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A resource whose state on a node is unknown is probed there, even without a {@link NodeToProbe}
 * and despite a {@link NotProbedOn}. {@link ProbesDisabledOnNode} and {@link ExemptFromProbing}
 * still prevent the probe.
 *
 * @param resource the primitive's base name
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record MustBeProbed(String resource, String node) {}
