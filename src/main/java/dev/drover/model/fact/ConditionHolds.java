package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A condition of your own is true. The cluster remembers that as {@link TrueSince} and {@link
 * BecameTrue}.
 *
 * @param name what is true, such as {@code overloaded}
 * @param subject what it is true of, such as a node's id; may be empty
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.EXECUTE)
public record ConditionHolds(String name, String subject) {}
