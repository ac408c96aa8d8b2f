package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The fail count of a primitive on a node no longer counts, because its last failure has expired.
 *
 * @param resource the name in its fail counts
 * @param node the node's id
 */
@InternalFact(from = Stage.ASSESS)
public record ExpiredFailCount(String resource, String node) {}
