package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node has fencing devices, but they are disabled, or banned from all nodes that could fence it.
 *
 * @param node the node's id
 */
@InputFact(from = Stage.FENCE)
public record NoUsableFencingDevice(String node) {}
