package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * The scores and limits of an active primitive allow its present node and role, if other resources
 * are disregarded. Only decisions that fence a node have this fact.
 *
 * @param resource the primitive's id
 * @param node the id of the node on which it is active
 */
@InputFact(from = Stage.ACT)
public record MayStay(@InstanceId String resource, String node) {}
