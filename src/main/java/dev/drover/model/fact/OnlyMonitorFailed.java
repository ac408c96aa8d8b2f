package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A resource whose check has failed on a node has had no other failure there, except a demotion
 * that a stop has made up for.
 *
 * @param resource the name that the primitive's fail counts go by
 * @param node the node's id
 * @param historyId the history with the failure
 */
@InternalFact(from = Stage.SCORE)
public record OnlyMonitorFailed(String resource, String node, String historyId) {}
