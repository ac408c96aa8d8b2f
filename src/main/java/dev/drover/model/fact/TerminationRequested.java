package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * An operator asked to have a node fenced.
 *
 * @param node the node's id
 */
@InternalFact(from = Stage.ASSESS)
public record TerminationRequested(String node) {}
