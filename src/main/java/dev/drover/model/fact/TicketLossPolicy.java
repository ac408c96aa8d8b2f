package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * States what the loss of a ticket does to a resource that needs it.
 *
 * @param need the ticket requirement
 * @param policy {@code stop}, {@code demote}, {@code fence} or {@code freeze}
 */
@InternalFact(from = Stage.ASSESS)
public record TicketLossPolicy(TicketNeed need, String policy) {}
