package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * An order of two resources does not name the action of the second one.
 *
 * @param id the constraint, as in {@link OrderPair}
 */
@InputFact(from = Stage.VERIFY)
public record OrderWithoutNextAction(String id) {}
