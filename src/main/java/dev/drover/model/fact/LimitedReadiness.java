package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * An instance on a node is not fully ready to be promoted, so a readier instance is preferred even
 * if the constraints give that one a lower score. The readier instance must be allowed to take the
 * role, and its promotion score from the agent must be at least as high.
 *
 * @param resource the id of the instance's primitive
 * @param node the node's id
 * @param readiness how ready it is; of several facts, the least ready counts
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.SCORE, until = Stage.PLACE)
public record LimitedReadiness(
    @InstanceId String resource, String node, Readiness readiness, String reason)
    implements HasReason {}
