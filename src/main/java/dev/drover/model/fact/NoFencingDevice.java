package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * No configured fencing device can fence a node, as far as the configuration shows.
 *
 * @param node the node's id
 */
@InputFact(from = Stage.ASSESS)
@ConcludedFact(from = Stage.FENCE, until = Stage.EXECUTE)
public record NoFencingDevice(String node) {}
