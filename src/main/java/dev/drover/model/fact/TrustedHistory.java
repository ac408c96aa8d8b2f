package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * The decision takes the operation results that are recorded for a node into account.
 *
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.ASSESS)
public record TrustedHistory(String node) {}
