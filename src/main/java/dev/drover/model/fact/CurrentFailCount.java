package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * States how many failures of a primitive on a node still count.
 *
 * @param resource the name in its fail counts
 * @param node the node's id
 * @param count the number of failures
 */
@InternalFact(from = Stage.ASSESS)
public record CurrentFailCount(String resource, String node, int count) {}
