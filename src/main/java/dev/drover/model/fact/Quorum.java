package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * States whether this part of the cluster has quorum, and whether it ever had.
 *
 * @param held whether there is quorum
 * @param everHeld whether there was quorum at any time since the start of the cluster
 */
@InputFact(from = Stage.ASSESS)
public record Quorum(boolean held, boolean everHeld) {}
