package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * Limits how much of something the resources on a node may use together. A node without such a fact
 * has no limit. If rules conclude several amounts, the lowest counts. Configured amounts are in
 * {@link NodeUtilization} instead.
 *
 * @param node the node's id
 * @param name what is limited, such as {@code licences}; {@code services} for the number of
 *     primitives
 * @param amount what the node has
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record NodeCapacity(String node, String name, int amount) {
  /** The name of the capacity of which every primitive uses 1. */
  public static final String SERVICES = "services";
}
