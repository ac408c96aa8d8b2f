package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A device could fence a node, but is in none of the levels of that node.
 *
 * @param node the node's id
 * @param device the device's name
 */
@InputFact(from = Stage.VERIFY)
public record OmittedFencingDevice(String node, String device) {}
