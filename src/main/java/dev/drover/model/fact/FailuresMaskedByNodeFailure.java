package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * Later failures on a node have no consequences, because the node itself has failed.
 *
 * @param node the node's id
 * @param afterPosition the position of the last history whose failures count; −1 if none do
 */
@InternalFact(from = Stage.ASSESS)
public record FailuresMaskedByNodeFailure(String node, int afterPosition) {
  public static FailuresMaskedByNodeFailure allOn(String node) {
    return new FailuresMaskedByNodeFailure(node, -1);
  }

  /** The failures of that history are masked, too. */
  public static FailuresMaskedByNodeFailure beginningWith(String node, int historyPosition) {
    return new FailuresMaskedByNodeFailure(node, historyPosition - 1);
  }
}
