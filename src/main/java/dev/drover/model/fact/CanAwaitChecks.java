package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive or group runs on a node that it need not leave, so a move can wait for health checks.
 *
 * @param resource the id of the outermost resource
 * @param node the id of the node on which it runs
 */
@InternalFact(from = Stage.SCORE)
public record CanAwaitChecks(String resource, String node) {}
