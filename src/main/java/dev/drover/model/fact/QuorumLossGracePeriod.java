package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * States how long a node without a majority keeps its resources before it applies {@code
 * no-quorum-policy}. If rules conclude several for a node, the shortest time counts.
 *
 * @param node the node's id
 * @param millis the time in milliseconds, above 0
 */
@ConcludedFact(from = Stage.EXECUTE, until = Stage.EXECUTE)
public record QuorumLossGracePeriod(String node, long millis) {}
