package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A member of a pair is to survive a split, so it gets the first slot to fence the other one. If
 * the rules name both members or neither, the earlier choice stays.
 *
 * @param node the node's id
 */
@ConcludedFact(from = Stage.FENCE, until = Stage.EXECUTE)
public record FavouredMember(String node) {}
