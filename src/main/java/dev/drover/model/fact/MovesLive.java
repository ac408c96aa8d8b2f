package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * The transition migrates a primitive live.
 *
 * @param resource the primitive's id
 * @param source the id of the node that it leaves
 * @param target the id of the node that it moves to
 * @param alreadyBegun whether {@code migrate_to} has succeeded before this transition
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record MovesLive(
    @InstanceId String resource, String source, String target, boolean alreadyBegun) {}
