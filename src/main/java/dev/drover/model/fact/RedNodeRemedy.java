package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * Says how services can keep running if all nodes are red.
 *
 * @param text the advice
 */
@InternalFact(from = Stage.VERIFY)
public record RedNodeRemedy(String text) {}
