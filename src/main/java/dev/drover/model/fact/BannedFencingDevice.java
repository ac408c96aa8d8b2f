package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * The given node does not use the given fencing device to fence other nodes.
 *
 * @param device the device's name without instance number
 * @param node the node's id
 */
@ConcludedFact(from = Stage.FENCE, until = Stage.FENCE)
public record BannedFencingDevice(String device, String node) {}
