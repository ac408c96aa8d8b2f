package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive is stopped for a lost ticket, because its guest node cannot be fenced as {@code
 * loss-policy} demands.
 *
 * @param resource the primitive's id
 * @param node the guest node's id
 */
@InternalFact(from = Stage.ASSESS)
public record StopsInsteadOfFencing(@InstanceId String resource, String node) {}
