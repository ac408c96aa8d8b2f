package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A fencing device switches an outlet that feeds a node.
 *
 * @param node the node's id
 * @param device the device's name
 * @param address the address of the power switch
 */
@InternalFact(from = Stage.VERIFY)
public record PowerSwitchOfNode(String node, String device, String address) {}
