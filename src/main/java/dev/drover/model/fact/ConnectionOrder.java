package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The actions on a remote or guest node follow the start of a resource, or precede its stop.
 *
 * @param node the node's id
 * @param actions the kind of actions on the node
 * @param resource the connection to the node, or the resource that hosts it
 * @param afterStart whether they follow its start; otherwise they precede its stop
 */
@InputFact(from = Stage.ORDER)
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record ConnectionOrder(
    String node, NodeActions actions, String resource, boolean afterStart) {
  public static ConnectionOrder afterStartOf(String node, NodeActions actions, String resource) {
    return new ConnectionOrder(node, actions, resource, true);
  }

  public static ConnectionOrder beforeStopOf(String node, NodeActions actions, String resource) {
    return new ConnectionOrder(node, actions, resource, false);
  }
}
