package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A node is in standby: it is given no resources, and the managed ones that run there leave it,
 * unless {@link Stays} holds them.
 *
 * @param node the node's id
 * @param byFailure whether a failure with {@code on-fail: standby} caused the standby
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record Standby(String node, boolean byFailure) {
  /** Creates a standby that no failure has caused. */
  public static Standby of(String node) {
    return new Standby(node, false);
  }

  public static Standby afterFailure(String node) {
    return new Standby(node, true);
  }
}
