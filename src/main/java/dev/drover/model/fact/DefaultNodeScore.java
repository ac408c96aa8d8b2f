package dev.drover.model.fact;

import dev.drover.model.Score;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * With the score {@code -INFINITY}, a resource may run only on nodes for which a constraint or rule
 * gives it a score of 0 or more, as with {@code symmetric-cluster: false}. Other values have no
 * effect.
 *
 * @param resource the resource's id
 * @param score the score; ±1 000 000 is ±INFINITY
 */
@ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)
public record DefaultNodeScore(@InstanceId String resource, Score score) {}
