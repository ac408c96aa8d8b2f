package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A primitive is placed only on the node on which another one is placed. This affects placement
 * only: add a {@link DependsOn} if the dependent must stop while the primary cannot start. If the
 * dependent's group has a {@link GroupColocation} with a finite score, the fact is only a
 * preference with that score.
 *
 * @param dependent the primitive that follows
 * @param primary the primitive that is followed
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record PlacedWith(@InstanceId String dependent, @InstanceId String primary) {}
