package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A node runs a recurring operation of a primitive, whether or not the primitive is active there.
 *
 * @param resource the primitive's id
 * @param result a recorded result of the operation; if its failure is recorded too, that has a fact
 *     of its own
 */
@InputFact(from = Stage.ACT)
public record RunningOperation(@InstanceId String resource, RecordedResult result) {}
