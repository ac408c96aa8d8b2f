package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * The whole cluster is in maintenance or keeps all resources stopped. This fact only reports the
 * mode. To affect resources, conclude {@link ManagementSuspended} or {@link MustNotBePlaced}.
 *
 * @param mode {@code maintenance} or {@code stopped}
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.FENCE)
public record ClusterManagement(String mode) {}
