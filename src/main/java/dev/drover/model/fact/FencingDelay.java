package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * States how many seconds a device waits before it fences a node. If rules conclude several for a
 * node, the longest delay counts.
 *
 * @param node the node's id
 * @param seconds the delay in seconds, 0 or more
 */
@ConcludedFact(from = Stage.FENCE, until = Stage.EXECUTE)
public record FencingDelay(String node, long seconds) {}
