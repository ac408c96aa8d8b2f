package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * States what a resource requires before it may start.
 *
 * @param resource the resource's id
 * @param requirement {@code nothing}, {@code quorum}, {@code fencing} or {@code unfencing}
 */
@InternalFact(from = Stage.ASSESS)
public record Requires(@InstanceId String resource, String requirement) {}
