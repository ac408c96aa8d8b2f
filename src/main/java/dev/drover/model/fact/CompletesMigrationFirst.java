package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A resource completes an unfinished live migration before it migrates to the node on which it is
 * placed.
 *
 * @param resource the resource's id
 * @param source the id of the source of the unfinished migration
 * @param target the id of the target of the unfinished migration
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record CompletesMigrationFirst(@InstanceId String resource, String source, String target) {}
