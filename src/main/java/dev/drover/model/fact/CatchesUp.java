package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A {@link TimerUnit} with {@code Persistent=} that starts on a node makes up for a run that this
 * node has missed. Without this fact, it waits for its next time.
 *
 * @param resource the primitive's id
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record CatchesUp(@InstanceId String resource, String node) {}
