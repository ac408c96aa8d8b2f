package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * States how much a primitive uses of what a {@link NodeCapacity} limits. If rules conclude several
 * amounts, the highest counts. Configured amounts are in {@link ResourceUtilization} instead. The
 * members of a group inherit its options, so an amount in the group's option counts for each.
 *
 * @param resource the primitive's id
 * @param name what is used, such as {@code licences}
 * @param amount what the primitive uses
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record RequiredCapacity(@InstanceId String resource, String name, int amount) {}
