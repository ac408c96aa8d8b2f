package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive runs only on the node of another one. Unlike a {@link Colocation}, this affects
 * placement only: add a {@link DependsOn} if it must stop while the other one cannot start. Within
 * a group, a finite {@link GroupColocation} weakens it to a preference.
 *
 * @param dependent the primitive that follows
 * @param primary the primitive that is followed
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record PlacedWith(String dependent, String primary) {}
