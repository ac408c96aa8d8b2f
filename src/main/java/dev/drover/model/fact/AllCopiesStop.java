package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * All copies of a multiply active primitive stop, because its {@code multiple-active} is {@code
 * stop_only}.
 *
 * @param resource the primitive's id
 */
@InternalFact(from = Stage.SCORE)
public record AllCopiesStop(@InstanceId String resource) {}
