package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A node must not run resources.
 *
 * @param node the node's id
 * @param byFailure whether a failure caused it
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record Standby(String node, boolean byFailure) {
  /** No failure caused it. */
  public static Standby of(String node) {
    return new Standby(node, false);
  }

  public static Standby afterFailure(String node) {
    return new Standby(node, true);
  }
}
