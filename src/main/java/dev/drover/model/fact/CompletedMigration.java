package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * Both halves of a live migration have succeeded. Only the stop on its source is left.
 *
 * @param migration the recorded {@code migrate_to}
 */
@InternalFact(from = Stage.ASSESS)
public record CompletedMigration(RecordedMigration migration) {}
