package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource and its members may not be started, for example without quorum. Those that run and are
 * managed are stopped.
 *
 * @param resource the resource's id
 * @param reason the reason as reports and explanations show it
 */
@InputFact(from = Stage.ORDER)
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record StartNotAllowed(@InstanceId String resource, String reason) implements HasReason {}
