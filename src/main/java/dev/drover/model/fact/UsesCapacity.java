package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A primitive needs an amount of a capacity that the placement takes into account, because of
 * {@code placement-strategy} or a {@link NodeCapacity}.
 *
 * @param resource the resource's id
 */
@InputFact(from = Stage.ACT)
public record UsesCapacity(@InstanceId String resource) {}
