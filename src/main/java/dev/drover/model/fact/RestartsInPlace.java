package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A primitive may start again on a member of a pair before the other member has been fenced.
 *
 * @param resource the primitive's id
 * @param node the id of the member that ran it when contact was lost
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.EXECUTE)
public record RestartsInPlace(@InstanceId String resource, String node) {
  /** The node attribute that lists these primitives. It is never replicated. */
  public static final String ATTRIBUTE = "#restarts-in-place";
}
