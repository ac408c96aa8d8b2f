package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * Limits how much of something the resources on a node may use together. The limit applies only to
 * the node that the fact names. If rules conclude several amounts for one node and name, the lowest
 * counts. Configured amounts are in {@link NodeUtilization} instead.
 *
 * @param node the node's id
 * @param name what is limited, such as {@code licences}; the name {@code services} limits the
 *     number of primitives, not counting fencing devices and connections
 * @param amount how much of it the node has
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record NodeCapacity(String node, String name, int amount) {
  /** The name of the capacity of which every primitive uses 1. */
  public static final String SERVICES = "services";
}
