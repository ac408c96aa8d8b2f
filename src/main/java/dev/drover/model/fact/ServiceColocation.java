package dev.drover.model.fact;

import dev.drover.model.Score;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A colocation relates two services, in either direction.
 *
 * @param service one service
 * @param other the other one
 * @param score the score
 */
@InternalFact(from = Stage.VERIFY)
public record ServiceColocation(String service, String other, Score score) {}
