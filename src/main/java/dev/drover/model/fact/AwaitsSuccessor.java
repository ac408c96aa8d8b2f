package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A promoted instance does not give way to one that has to start first, unless that one has a
 * higher promotion score from its agent. It still loses its role if it may not have it.
 *
 * @param resource the id of the instance's primitive
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)
public record AwaitsSuccessor(String resource, String reason) implements HasReason {}
