package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A stop of a {@link TimerUnit} that begins now ends a running job at once. Without this fact, it
 * waits for the job as long as its timeout allows.
 *
 * @param resource the primitive's id
 * @param node the node's id
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record InterruptsJob(@InstanceId String resource, String node) {}
