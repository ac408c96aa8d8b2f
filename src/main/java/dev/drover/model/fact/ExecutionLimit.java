package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * Limits how many actions or migrations run at once, or how often fencing is tried. If rules
 * conclude several for one kind, the lowest counts.
 *
 * @param kind what is limited
 * @param maximum the limit, 1 or more
 */
@ConcludedFact(from = Stage.EXECUTE, until = Stage.EXECUTE)
public record ExecutionLimit(ExecutionLimitKind kind, int maximum) {}
