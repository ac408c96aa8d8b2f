package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A {@link StrandedService} service cannot move to a member now.
 *
 * @param service the id of the outermost resource
 * @param node the member's id
 */
@InternalFact(from = Stage.SCORE)
public record UnfitRefuge(String service, String node) {}
