package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A promoted instance keeps its role while the instance that would replace it has yet to start,
 * unless the agent gives that instance a higher promotion score. A ban or a limit of its role still
 * demotes the promoted instance.
 *
 * @param resource the id of the instance's primitive
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)
public record AwaitsSuccessor(@InstanceId String resource, String reason) implements HasReason {}
