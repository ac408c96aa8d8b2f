package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A resource's fail count on a node is cleared. This has no effect while the resource is unmanaged.
 *
 * @param resource the resource's id, or the id of the history that gave the reason
 * @param node the node's id
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.EXECUTE)
public record ClearFailCount(String resource, String node, String reason) {}
