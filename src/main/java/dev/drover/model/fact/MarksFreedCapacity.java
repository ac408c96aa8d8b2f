package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A transition has an action that marks when capacity on a node is free, even if no resource waits
 * for it.
 *
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record MarksFreedCapacity(String node) {}
