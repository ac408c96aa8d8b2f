package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A primitive is a timer of systemd. The unit that it starts is its job.
 *
 * @param resource the primitive's id
 */
@InputFact(from = Stage.ASSESS)
public record TimerUnit(@InstanceId String resource) {}
