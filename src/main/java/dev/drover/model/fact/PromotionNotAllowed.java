package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * No instance of a clone may be promoted.
 *
 * @param resource the clone's id
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record PromotionNotAllowed(String resource, String reason) implements HasReason {}
