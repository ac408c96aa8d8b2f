package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Says what a fencing device switches when it fences a node.
 *
 * @param node the node's id
 * @param device the device's name
 * @param named whether a host list, host map or level assigns the node to the device
 * @param address the address that the agent contacts; empty if it has none
 * @param outlet one outlet, port or virtual machine that the agent is given; empty if there is none
 * @param controllerKey equal for targets that reach the same machine, if their devices are
 *     management controllers
 * @param outletKey equal for targets that reach the same outlet of the same device
 */
@InputFact(from = Stage.VERIFY)
public record FencingTarget(
    String node,
    String device,
    boolean named,
    String address,
    String outlet,
    String controllerKey,
    String outletKey) {
  /** Leaves out the keys, which are made of parameters. */
  @Override
  public String toString() {
    return "target of " + device + " for " + node;
  }
}
