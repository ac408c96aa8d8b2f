package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * Two {@link StrandedService} services can move only together. Each is also stranded with itself.
 *
 * @param service the id of one outermost resource
 * @param other the id of the other one
 */
@InternalFact(from = Stage.SCORE)
public record StrandedWith(String service, String other) {}
