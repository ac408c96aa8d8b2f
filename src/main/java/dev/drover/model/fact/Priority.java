package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * States how early a resource is placed. Higher values come first. If rules conclude several, the
 * highest counts.
 *
 * @param resource the resource's id
 * @param value the priority
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.PLACE)
public record Priority(@InstanceId String resource, int value) {}
