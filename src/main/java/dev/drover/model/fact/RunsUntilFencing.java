package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A healthy primitive keeps its role until fencing has succeeded, if it is stopped or demoted only
 * for a start or promotion that waits for the fencing. With {@code inAnyCase}, the reason for its
 * stop or demotion does not matter. It is not delayed if an action that need not wait for the
 * fencing depends on it.
 *
 * @param resource the primitive's id
 * @param node the id of the node on which it is active
 * @param inAnyCase false if it waits only when it serves a start or promotion that waits
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record RunsUntilFencing(@InstanceId String resource, String node, boolean inAnyCase) {
  /** The stop waits if it serves a start or promotion that waits. */
  public static RunsUntilFencing ifStartWaits(String resource, String node) {
    return new RunsUntilFencing(resource, node, false);
  }

  /** The stop waits whatever it serves. */
  public static RunsUntilFencing always(String resource, String node) {
    return new RunsUntilFencing(resource, node, true);
  }
}
