package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * States whether a node's health is shown as red or yellow.
 *
 * @param node the node's id
 * @param colour {@code red} or {@code yellow}
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record HealthColour(String node, String colour) {}
