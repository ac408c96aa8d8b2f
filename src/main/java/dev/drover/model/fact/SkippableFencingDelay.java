package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * States how many seconds a device waits before it fences a node, unless the node's power is
 * reported off earlier. It runs at the same time as a {@link FencingDelay}, and never shortens it.
 *
 * @param node the node's id
 * @param seconds the delay in seconds, 0 or more
 */
@ConcludedFact(from = Stage.FENCE, until = Stage.EXECUTE)
public record SkippableFencingDelay(String node, long seconds) {}
