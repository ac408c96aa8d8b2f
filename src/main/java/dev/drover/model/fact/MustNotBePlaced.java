package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource and its members are placed on no node, whatever their scores.
 *
 * @param resource the resource's id
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record MustNotBePlaced(@InstanceId String resource, String reason) implements HasReason {}
