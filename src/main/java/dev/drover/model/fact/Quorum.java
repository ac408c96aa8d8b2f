package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * States whether this part of the cluster has quorum.
 *
 * @param held whether there is quorum
 * @param everHeld true if there is quorum, or if the state comes from a CIB with {@code
 *     no-quorum-panic}; while it is false, the rules treat {@code no-quorum-policy: fence} as
 *     {@code stop}
 */
@InputFact(from = Stage.ASSESS)
public record Quorum(boolean held, boolean everHeld) {}
