package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A live migration moved a resource off its source, and no newer result replaces that.
 *
 * @param migration the recorded {@code migrate_to}
 */
@InternalFact(from = Stage.ASSESS)
public record MigratedAway(RecordedMigration migration) {}
