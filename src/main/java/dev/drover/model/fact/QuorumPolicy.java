package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * States what the lack of quorum means now.
 *
 * @param policy {@code freeze}, {@code stop}, {@code demote} or {@code fence}; {@code ignore} also
 *     if there is quorum
 */
@InternalFact(from = Stage.ASSESS)
public record QuorumPolicy(String policy) {}
