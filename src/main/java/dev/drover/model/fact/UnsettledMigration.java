package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A live migration has begun, and no result on its target has shown whether the resource is there.
 *
 * @param resource the primitive's base name
 * @param source the id of the source node; empty if the source can no longer tell how the migration
 *     ended
 * @param target the id of the target node
 */
@InputFact(from = Stage.ASSESS)
public record UnsettledMigration(String resource, String source, String target) {}
