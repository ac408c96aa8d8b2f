package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A result is that of a resource's last start, promotion or demotion on a node where it is active,
 * or a later one. If the resource was found running, that monitor counts as its start.
 *
 * @param resource the resource's id
 * @param result the recorded result
 */
@InputFact(from = Stage.ACT)
public record ResultSinceStart(@InstanceId String resource, RecordedResult result) {}
